import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { Streams } from '../../../model/types.ts';
import { fixTexts } from '../fixTexts.ts';
import { procedures } from '../procedures.ts';
import { duplicates } from './duplicates.ts';
import { lag } from './lag.ts';
import { lostRecords } from './lostRecords.ts';
import { rebalances } from './rebalances.ts';
import { stuckPartitions } from './stuckPartitions.ts';
import { whyOnly } from './whyOnly.ts';

export const failureTexts = {
  failures: { ...lostRecords, ...duplicates, ...stuckPartitions, ...lag, ...rebalances, ...whyOnly },
  fixes: fixTexts,
  procedures,
} as const satisfies FailureTexts<Streams>;
