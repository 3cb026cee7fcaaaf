import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { WorkQueue } from '../../../model/types.ts';
import { fixTexts } from '../fixTexts.ts';
import { procedures } from '../procedures.ts';
import { delays } from './delays.ts';
import { duplicates } from './duplicates.ts';
import { failedJobs } from './failedJobs.ts';
import { lostWork } from './lostWork.ts';
import { stuckWork } from './stuckWork.ts';
import { whyOnly } from './whyOnly.ts';

export const failureTexts = {
  failures: { ...lostWork, ...duplicates, ...failedJobs, ...stuckWork, ...delays, ...whyOnly },
  fixes: fixTexts,
  procedures,
} as const satisfies FailureTexts<WorkQueue>;
