import type { FixCode } from '#engine/recipes/fixCode.ts';
import { fixTexts as streams } from '#worlds/streams/explanations/failures/fixTexts.ts';
import { fixTexts as workQueue } from '#worlds/work-queue/explanations/failures/fixTexts.ts';

/** The code of the catalogue's fixes that the check proposes too. */
export const FIX_CODES = {
  smallerBatch: streams['smaller-batch'],
  longerPollInterval: streams['longer-poll-interval'],
  commitAfter: streams['commit-after'],
  deadLetterQueue: workQueue['dead-letter-queue'],
  partialBatchResponse: workQueue['partial-batch-response'],
  longerGracePeriod: workQueue['longer-grace-period'],
} satisfies { readonly [name: string]: FixCode };
