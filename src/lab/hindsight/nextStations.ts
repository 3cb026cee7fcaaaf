import type { Micros } from '../../kernel/types.ts';
import type { Findings } from './findings.ts';
import type { Station } from './stations.ts';
import { weakGroups } from './strips.ts';

/** The intervals to test first: the longest of each situation, and an evenly spaced sample for each process. */
export function firstStations(intervals: readonly Station[], untilMicros: Micros, count: number): readonly Station[] {
  const longest = groupIntervals(intervals, 'situation').map((similar) =>
    similar.reduce((best, one) => (spanMicros([one]) > spanMicros([best]) ? one : best)),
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
export function nextStations(intervals: readonly Station[], results: Findings): readonly Station[] {
  const predicted = weakGroups(intervals, results).filter((group) => !group.some((interval) => results.has(interval)));
  if (predicted.length > 0) return predicted.map(middle);
  const disputed = groupIntervals(intervals, 'situation').flatMap((similar) =>
    findGaps(similar, results).filter(
      ({ before, after }) => before && after && results.harmAt(before)?.promise !== results.harmAt(after)?.promise,
    ),
  );
  if (disputed.length > 0) return disputed.map(({ untried }) => middle(untried));
  const gaps = groupIntervals(intervals, 'address').flatMap((own) => findGaps(own, results));
  if (gaps.length === 0) return [];
  const { untried } = gaps.reduce((best, gap) => (spanMicros(gap.untried) > spanMicros(best.untried) ? gap : best));
  return [middle(untried)];
}

type Gap = {
  readonly before: Station | undefined;
  readonly untried: readonly Station[];
  readonly after: Station | undefined;
};

/** The runs of untested intervals between tested ones. */
function findGaps(intervals: readonly Station[], results: Findings): readonly Gap[] {
  const gaps: Gap[] = [];
  let before: Station | undefined;
  let untried: Station[] = [];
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

function groupIntervals(intervals: readonly Station[], key: 'address' | 'situation'): readonly (readonly Station[])[] {
  const groups = new Map<string, Station[]>();
  for (const interval of intervals) {
    const group = groups.get(interval[key]);
    if (group === undefined) groups.set(interval[key], [interval]);
    else group.push(interval);
  }
  // A situation's group can span several processes, so sort it by time.
  return [...groups.values()].map((group) => group.sort((a, b) => a.fromMicros - b.fromMicros));
}

const middle = (intervals: readonly Station[]): Station => intervals[intervals.length >> 1]!;

const spanMicros = (intervals: readonly Station[]): Micros => intervals.at(-1)!.toMicros - intervals[0]!.fromMicros;
