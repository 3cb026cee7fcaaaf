import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { Distribution } from '../../../model/types.ts';
import { fixTexts } from '../fixTexts.ts';
import { procedures } from '../procedures.ts';
import { cloud } from './cloud.ts';
import { delays } from './delays.ts';
import { failedRequests } from './failedRequests.ts';
import { instances } from './instances.ts';
import { whyOnly } from './whyOnly.ts';

export const failureTexts = {
  failures: { ...failedRequests, ...instances, ...delays, ...cloud, ...whyOnly },
  fixes: fixTexts,
  procedures,
} as const satisfies FailureTexts<Distribution>;
