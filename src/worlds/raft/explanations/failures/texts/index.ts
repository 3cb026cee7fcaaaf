import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { ReplicatedQueue } from '../../../model/types.ts';
import { fixTexts } from '../fixTexts.ts';
import { procedures } from '../procedures.ts';
import { leadership } from './leadership.ts';
import { requests } from './requests.ts';
import { whyOnly } from './whyOnly.ts';

export const failureTexts = {
  failures: { ...leadership, ...requests, ...whyOnly },
  fixes: fixTexts,
  procedures,
} as const satisfies FailureTexts<ReplicatedQueue>;
