import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Sentences } from '../../../common/explanations/faultExplanations.ts';
import type { AnyEntry, Distribution, Entry } from '../../model/types.ts';
import { type ColdStart, findColdStarts } from '../coldStarts.ts';
import type { DistributionHistory } from './queries.ts';
import { describeScaling } from './stops.ts';

/* A pool without workers, and the cold start that follows. */

function describeColdStart({ scaleOut, ready }: ColdStart, run: DistributionHistory): ExplanationSentence {
  const duration =
    ready === undefined
      ? `takes ${formatExactMs(run.setting('workerStartMs', scaleOut.id))}`
      : `took ${formatMs(getEntryMs(ready) - getEntryMs(scaleOut))}`;
  return cite(`The cold start ${duration}.`, scaleOut, ready);
}

/** Undefined unless the job reached the dispatcher while there was no worker, or during a cold start. */
export function explainEmptyPool(itemId: number, received: AnyEntry, run: DistributionHistory): Sentences | undefined {
  const nextDispatchId = run.first('jobDispatched', ({ id }) => id > received.id)?.id ?? Infinity;
  const coldStart = findColdStarts(run).findLast(({ endId }) => endId === nextDispatchId);
  const isEmpty = run.setting('workers', received.id) === 0;
  const isStarting =
    coldStart !== undefined && coldStart.scaleOut.id < received.id && received.id < (coldStart.ready?.id ?? Infinity);
  if (!isEmpty && !isStarting) return undefined;
  const lastStep = run.last('scaled', ({ id }) => id < received.id);
  const emptied = lastStep?.data.to === 0 ? lastStep : undefined;
  return [
    emptied && cite(`The autoscaler had scaled to zero ${timeLink(emptied)}.`, emptied),
    cite(`No worker was ${isEmpty ? 'running' : 'ready'} when job ${itemId} arrived.`, received),
    coldStart && describeColdStart(coldStart, run),
  ];
}

export function explainScaleFromZero(
  scaled: Entry<'scaled'>,
  run: DistributionHistory,
): Reason<Distribution> | undefined {
  const coldStart = findColdStarts(run).find(({ scaleOut }) => scaleOut === scaled);
  if (coldStart === undefined) return undefined;
  return {
    kind: 'neutral',
    question: 'Why did the autoscaler start a worker?',
    sentences: [describeScaling(scaled), describeColdStart(coldStart, run)],
  };
}
