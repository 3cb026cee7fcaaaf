import type { Difference } from '../../telling/oneVoice.ts';
import { capital } from '../../telling/wording.ts';
import type { AnyEntry, Distribution, JobEntry } from './types.ts';

const getJobId = ({ data }: JobEntry): number => data.itemId;

/** What the sides decide differently, and what comes of it. */
export const difference: Difference<Distribution> = (first, second, name) => [
  ...firstDifferentWorkers(first, second, name),
  ...firstDifferentRetry(first, second),
  ...failureCounts(first, second),
];

/** The first client that gives up on one side and asks again on the other. */
function firstDifferentRetry(first: readonly AnyEntry[], second: readonly AnyEntry[]): ReturnType<Difference> {
  const ends = (entries: readonly AnyEntry[]) =>
    new Map(entries.filter((entry) => entry.kind === 'clientGaveUp').map((one) => [getJobId(one), one]));
  const sides = [ends(first), ends(second)] as const;
  for (const [place, entries] of [second, first].entries())
    for (const entry of entries) {
      if (entry.kind !== 'retryPlanned') continue;
      const other = sides[place]!.get(getJobId(entry));
      if (other === undefined || other.atMicros !== entry.atMicros) continue;
      const tell = (one: string, two: string) => {
        const [patient, stubborn] = place === 0 ? [one, two] : [two, one];
        return `No answer for job ${getJobId(entry)}. ${capital(patient)}: its client gives up. ${capital(stubborn)}: it asks again.`;
      };
      return [{ atMicros: entry.atMicros, tell }];
    }
  return [];
}

/** The first job that the two sides send to different workers, at the beginning and after each action. */
const firstDifferentWorkers: Difference<Distribution> = (first, second, name) => {
  const others = new Map(second.filter(isDispatch).map((one) => [getJobId(one), one]));
  const found: ReturnType<Difference>[number][] = [];
  let isFirstSinceAction = true;
  for (const entry of first) {
    if (entry.kind === 'commandGiven') isFirstSinceAction = true;
    if (!isFirstSinceAction || !isDispatch(entry)) continue;
    const other = others.get(getJobId(entry));
    // Only a policy can be said to send a job somewhere.
    if (other === undefined || other.data.to === entry.data.to || other.data.policy === entry.data.policy) continue;
    isFirstSinceAction = false;
    found.push({
      atMicros: Math.max(entry.atMicros, other.atMicros),
      tell: (one, two) =>
        `Job ${getJobId(entry)}: ${one} ${/^you$/i.test(one) ? 'send' : 'sends'} it to ${name(entry.data.to)}, ${two} to ${name(other.data.to)}.`,
    });
  }
  return found;
};

const isDispatch = (entry: AnyEntry) => entry.kind === 'jobDispatched';

/** How many jobs have failed on each side, each time that the worse one has doubled. */
function failureCounts(first: readonly AnyEntry[], second: readonly AnyEntry[]): ReturnType<Difference> {
  const timesIn = (entries: readonly AnyEntry[]) =>
    entries.filter(({ kind }) => kind === 'workFailed').map(({ atMicros }) => atMicros);
  const [one, two] = [timesIn(first), timesIn(second)];
  const found: ReturnType<Difference>[number][] = [];
  for (let most = 8; most <= Math.max(one.length, two.length); most *= 2) {
    const atMicros = Math.min(...[one, two].flatMap((times) => times[most - 1] ?? []));
    const [ofOne, ofTwo] = [one, two].map((times) => times.filter((at) => at <= atMicros).length);
    if (ofOne !== ofTwo)
      found.push({ atMicros, tell: (a, b) => `By now ${ofOne} jobs have failed with ${a}, ${ofTwo} with ${b}.` });
  }
  return found;
}
