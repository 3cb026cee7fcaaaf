import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { SharedState } from '../../../model/types.ts';
import { fixTexts } from '../fixTexts.ts';
import { procedures } from '../procedures.ts';
import { cloud } from './cloud.ts';
import { locks } from './locks.ts';
import { whyOnly } from './whyOnly.ts';
import { wrongData } from './wrongData.ts';

export const failureTexts = {
  failures: { ...wrongData, ...locks, ...cloud, ...whyOnly },
  fixes: fixTexts,
  procedures,
} as const satisfies FailureTexts<SharedState>;
