import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import type { ComparedRun, Difference, FindDifferences } from '#engine/narration/comparison.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { AnyEntry, Distribution } from '../model/types.ts';

type ComparedDistributionRun = ComparedRun<Distribution>;

/** Captions for the points where two compared runs diverge. */
export const findDifferences: FindDifferences<Distribution> = (first, second, name, jobNoun) => [
  ...findDifferentWorkers(first, second, name, jobNoun),
  ...findDifferentRetry(first, second, jobNoun),
  ...findDifferentRetry(second, first, jobNoun),
  ...compareFailureCounts(first, second),
  ...compareColdStart(first, second, jobNoun),
];

/** The first job that a worker started after a scale-out from zero. */
function findColdJob({ entries }: ComparedDistributionRun): number | undefined {
  const scaleOut = entries.find(({ kind, data }) => kind === 'scaled' && data.from === 0);
  if (scaleOut === undefined) return undefined;
  return entries.filter((entry) => entry.kind === 'workStarted').find(({ id }) => id > scaleOut.id)?.data.itemId;
}

function findWait({ entries }: ComparedDistributionRun, jobId: number) {
  const created = entries.find(({ kind, data }) => kind === 'itemCreated' && data.itemId === jobId);
  const started = entries.find(({ kind, data }) => kind === 'workStarted' && data.itemId === jobId);
  return created && started && { endMicros: started.atMicros, ms: getEntryMs(started) - getEntryMs(created) };
}

/** Compares the waits of the first job that met a cold start on either side. */
function compareColdStart(
  first: ComparedDistributionRun,
  second: ComparedDistributionRun,
  jobNoun: string,
): readonly Difference[] {
  const jobId = findColdJob(first) ?? findColdJob(second);
  if (jobId === undefined) return [];
  const [firstWait, secondWait] = [findWait(first, jobId), findWait(second, jobId)];
  if (firstWait === undefined || secondWait === undefined || firstWait.ms === secondWait.ms) return [];
  const text = `How long did ${jobNoun} ${jobId} wait? ${first.label}: ${formatMs(firstWait.ms)}. ${second.label}: ${formatMs(secondWait.ms)}.`;
  return [{ atMicros: Math.max(firstWait.endMicros, secondWait.endMicros), text }];
}

/** The first client that gives up in one run and retries in the other. */
function findDifferentRetry(
  givingUp: ComparedDistributionRun,
  retrying: ComparedDistributionRun,
  jobNoun: string,
): readonly Difference[] {
  const giveUps = givingUp.entries.filter((entry) => entry.kind === 'clientGaveUp');
  const giveUpTimes = new Map(giveUps.map(({ data, atMicros }) => [data.itemId, atMicros]));
  const retry = retrying.entries
    .filter((entry) => entry.kind === 'retryPlanned')
    .find(({ data, atMicros }) => giveUpTimes.get(data.itemId) === atMicros);
  if (retry === undefined) return [];
  const text = `No answer for ${jobNoun} ${retry.data.itemId}. ${givingUp.label}: its client gives up. ${retrying.label}: it retries.`;
  return [{ atMicros: retry.atMicros, text }];
}

const isDispatch = (entry: AnyEntry) => entry.kind === 'jobDispatched';

/** The first job that different policies send to different workers, from the start and after each action. */
const findDifferentWorkers: FindDifferences<Distribution> = (first, second, name, jobNoun) => {
  const others = new Map(second.entries.filter(isDispatch).map((entry) => [entry.data.itemId, entry]));
  const differences: Difference[] = [];
  let isFirstSinceAction = true;
  for (const entry of first.entries) {
    if (entry.kind === 'commandGiven') isFirstSinceAction = true;
    if (!isFirstSinceAction || !isDispatch(entry)) continue;
    const other = others.get(entry.data.itemId);
    if (other === undefined || other.data.to === entry.data.to || other.data.policy === entry.data.policy) continue;
    isFirstSinceAction = false;
    differences.push({
      atMicros: Math.max(entry.atMicros, other.atMicros),
      text: `${capitalize(jobNoun)} ${entry.data.itemId} goes different ways. ${first.label}: to ${name(entry.data.to)}. ${second.label}: to ${name(other.data.to)}.`,
    });
  }
  return differences;
};

/** Compares the failure counts each time the higher one doubles. */
function compareFailureCounts(first: ComparedDistributionRun, second: ComparedDistributionRun): readonly Difference[] {
  const times = [first, second].map(({ entries }) =>
    entries.filter(({ kind }) => kind === 'workFailed').map(({ atMicros }) => atMicros),
  );
  const differences: Difference[] = [];
  for (let threshold = 8; times.some(({ length }) => length >= threshold); threshold *= 2) {
    const atMicros = Math.min(...times.flatMap((side) => side[threshold - 1] ?? []));
    const [firstCount, secondCount] = times.map((side) => side.filter((at) => at <= atMicros).length);
    const text = `${first.label}: ${formatCounted(firstCount!, 'failure')} in the first ${formatMs(atMicros / 1_000)}. ${second.label}: ${secondCount}.`;
    if (firstCount !== secondCount) differences.push({ atMicros, text });
  }
  return differences;
}
