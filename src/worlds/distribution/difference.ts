import type { Difference } from '../../narration/oneVoice.ts';
import { capitalise } from '../../narration/wording.ts';
import type { AnyEntry, Distribution, JobEntry } from './types.ts';

const getJobId = ({ data }: JobEntry): number => data.itemId;

/** Captions for the points where two compared runs diverge. */
export const difference: Difference<Distribution> = (first, second, name) => [
  ...firstDifferentWorkers(first, second, name),
  ...findFirstDifferentRetry(first, second),
  ...failureCounts(first, second),
];

/** The first client that gives up on one side and retries on the other. */
function findFirstDifferentRetry(first: readonly AnyEntry[], second: readonly AnyEntry[]): ReturnType<Difference> {
  const giveUpsByJob = (entries: readonly AnyEntry[]) =>
    new Map(entries.filter((entry) => entry.kind === 'clientGaveUp').map((entry) => [getJobId(entry), entry]));
  const sides = [giveUpsByJob(first), giveUpsByJob(second)] as const;
  for (const [sideIndex, entries] of [second, first].entries())
    for (const entry of entries) {
      if (entry.kind !== 'retryPlanned') continue;
      const other = sides[sideIndex]!.get(getJobId(entry));
      if (other === undefined || other.atMicros !== entry.atMicros) continue;
      const tell = (firstLabel: string, secondLabel: string) => {
        const [givesUp, retries] = sideIndex === 0 ? [firstLabel, secondLabel] : [secondLabel, firstLabel];
        return `No answer for job ${getJobId(entry)}. ${capitalise(givesUp)}: its client gives up. ${capitalise(retries)}: it asks again.`;
      };
      return [{ atMicros: entry.atMicros, tell }];
    }
  return [];
}

/** The first job that the two sides send to different workers, from the start and after each user action. */
const firstDifferentWorkers: Difference<Distribution> = (first, second, name) => {
  const others = new Map(second.filter(isDispatch).map((entry) => [getJobId(entry), entry]));
  const found: ReturnType<Difference>[number][] = [];
  let isFirstSinceAction = true;
  for (const entry of first) {
    if (entry.kind === 'commandGiven') isFirstSinceAction = true;
    if (!isFirstSinceAction || !isDispatch(entry)) continue;
    const other = others.get(getJobId(entry));
    // Report only differences caused by different policies.
    if (other === undefined || other.data.to === entry.data.to || other.data.policy === entry.data.policy) continue;
    isFirstSinceAction = false;
    found.push({
      atMicros: Math.max(entry.atMicros, other.atMicros),
      tell: (firstLabel, secondLabel) =>
        `Job ${getJobId(entry)}: ${firstLabel} ${/^you$/i.test(firstLabel) ? 'send' : 'sends'} it to ${name(entry.data.to)}, ${secondLabel} to ${name(other.data.to)}.`,
    });
  }
  return found;
};

const isDispatch = (entry: AnyEntry) => entry.kind === 'jobDispatched';

/** Compares the failure counts each time the higher one doubles. */
function failureCounts(first: readonly AnyEntry[], second: readonly AnyEntry[]): ReturnType<Difference> {
  const getFailureTimes = (entries: readonly AnyEntry[]) =>
    entries.filter(({ kind }) => kind === 'workFailed').map(({ atMicros }) => atMicros);
  const [firstTimes, secondTimes] = [getFailureTimes(first), getFailureTimes(second)];
  const found: ReturnType<Difference>[number][] = [];
  for (let threshold = 8; threshold <= Math.max(firstTimes.length, secondTimes.length); threshold *= 2) {
    const atMicros = Math.min(...[firstTimes, secondTimes].flatMap((times) => times[threshold - 1] ?? []));
    const [firstCount, secondCount] = [firstTimes, secondTimes].map(
      (times) => times.filter((at) => at <= atMicros).length,
    );
    if (firstCount !== secondCount)
      found.push({
        atMicros,
        tell: (a, b) => `By now ${firstCount} jobs have failed with ${a}, ${secondCount} with ${b}.`,
      });
  }
  return found;
}
