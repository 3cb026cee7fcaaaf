import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { FaultInterval } from './faultIntervals.ts';
import { groupVulnerableIntervals } from './strips.ts';
import type { TrialResults } from './trialResults.ts';

/** The intervals to test first: the longest of each situation, and an evenly spaced sample for each process. */
export function selectInitialIntervals(
  intervals: readonly FaultInterval[],
  untilMicros: Micros,
  count: number,
): readonly FaultInterval[] {
  const longest = groupIntervals(intervals, 'situation').map((similar) =>
    similar.reduce((best, interval) => (spanMicros([interval]) > spanMicros([best]) ? interval : best)),
  );
  const perProcess = Math.ceil(count / groupIntervals(intervals, 'address').length);
  const moments = Array.from({ length: perProcess }, (_, index) => (untilMicros * (index + 0.5)) / perProcess);
  const spread = intervals.filter(({ fromMicros, toMicros }) =>
    moments.some((atMicros) => fromMicros < atMicros && atMicros <= toMicros),
  );
  return [...new Set([...longest, ...spread])];
}

/**
 * The intervals to test next. In order of priority: unconfirmed predicted violations; gaps between trials of one
 * situation that disagree; the longest untested gap.
 */
export function selectNextIntervals(
  intervals: readonly FaultInterval[],
  results: TrialResults,
): readonly FaultInterval[] {
  const predicted = groupVulnerableIntervals(intervals, results).filter(
    (group) => !group.some((interval) => results.has(interval)),
  );
  if (predicted.length > 0) return predicted.map(middle);
  const disputed = groupIntervals(intervals, 'situation').flatMap((similar) =>
    findGaps(similar, results).filter(
      ({ before, after }) =>
        before && after && results.violationAt(before)?.invariantId !== results.violationAt(after)?.invariantId,
    ),
  );
  if (disputed.length > 0) return disputed.map(({ untried }) => middle(untried));
  const gaps = groupIntervals(intervals, 'address').flatMap((own) => findGaps(own, results));
  if (gaps.length === 0) return [];
  const { untried } = gaps.reduce((best, gap) => (spanMicros(gap.untried) > spanMicros(best.untried) ? gap : best));
  return [middle(untried)];
}

type Gap = {
  readonly before: FaultInterval | undefined;
  readonly untried: readonly FaultInterval[];
  readonly after: FaultInterval | undefined;
};

/** The runs of untested intervals between tested ones. */
function findGaps(intervals: readonly FaultInterval[], results: TrialResults): readonly Gap[] {
  const gaps: Gap[] = [];
  let before: FaultInterval | undefined;
  let untried: FaultInterval[] = [];
  for (const interval of [...intervals, undefined]) {
    if (interval !== undefined && !results.has(interval)) {
      untried.push(interval);
      continue;
    }
    if (untried.length > 0) gaps.push({ before, untried, after: interval });
    before = interval;
    untried = [];
  }
  return gaps;
}

function groupIntervals(
  intervals: readonly FaultInterval[],
  key: 'address' | 'situation',
): readonly (readonly FaultInterval[])[] {
  const groups = new Map<string, FaultInterval[]>();
  for (const interval of intervals) {
    const group = groups.get(interval[key]);
    if (group === undefined) groups.set(interval[key], [interval]);
    else group.push(interval);
  }
  // A situation's group can span several processes, so sort it by time.
  return [...groups.values()].map((group) => group.sort((a, b) => a.fromMicros - b.fromMicros));
}

const middle = (intervals: readonly FaultInterval[]): FaultInterval => intervals[intervals.length >> 1]!;

const spanMicros = (intervals: readonly FaultInterval[]): Micros =>
  intervals.at(-1)!.toMicros - intervals[0]!.fromMicros;
