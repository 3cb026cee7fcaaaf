import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { getActiveFaults, getNetworkRules } from '#engine/narration/timelineQueries.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { Address, Rule } from '#engine/simulation/kernel/types.ts';
import { advanceTimeline, type FaultTimeline, NO_FAULTS } from '#engine/simulation/metrics/faultTimeline.ts';
import { type Configuration, initialConfiguration, isQuorum } from '../../model/protocol/index.ts';
import type { RaftEvidence } from './types.ts';

/* Which servers could work together at each moment of a run. */

type ClusterRun = Pick<RaftEvidence, 'recorded' | 'parameters' | 'endMs'>;

/** A period in which no fault begins or ends, and the members stay the same. */
export type ClusterPeriod = {
  readonly fromMs: number;
  readonly toMs: number;
  /** The newest that any leader has appended. */
  readonly configuration: Configuration;
  /** The servers that can't vote or store entries: they are crashed or paused, or their disk hangs. */
  readonly unavailable: ReadonlySet<Address>;
  readonly rules: readonly Rule[];
};

const UNAVAILABLE_KINDS = ['crashed', 'paused', 'diskHung'] as const;

/** Identifies the faults that keep servers from working together. A slowdown or a wrong clock doesn't. */
const getObstacleIds = (timeline: FaultTimeline): string =>
  getActiveFaults(timeline, [...UNAVAILABLE_KINDS, 'partitioned', 'linkCut'])
    .map(({ id }) => id)
    .join();

const getClusterPeriods = cacheByRun((run: ClusterRun): readonly ClusterPeriod[] => {
  let timeline = NO_FAULTS;
  let configuration = initialConfiguration('server-1', run.parameters);
  const starts: Omit<ClusterPeriod, 'toMs'>[] = [{ fromMs: 0, configuration, unavailable: new Set(), rules: [] }];
  for (const entry of run.recorded.entries) {
    const before = timeline;
    timeline = advanceTimeline(timeline, entry);
    if (entry.kind === 'configurationChanged') configuration = entry.data;
    else if (timeline === before || getObstacleIds(timeline) === getObstacleIds(before)) continue;
    const unavailable = new Set(getActiveFaults(timeline, UNAVAILABLE_KINDS).map(({ address }) => address));
    starts.push({ fromMs: getEntryMs(entry), configuration, unavailable, rules: getNetworkRules(timeline) });
  }
  return starts.map((start, index) => ({ ...start, toMs: starts[index + 1]?.fromMs ?? run.endMs }));
});

export const getPeriodAt = (run: ClusterRun, atMs: number): ClusterPeriod =>
  getClusterPeriods(run).findLast(({ fromMs }) => fromMs <= atMs)!;

export const getVoters = ({ configuration }: ClusterPeriod): readonly Address[] => [
  ...new Set([...configuration.voters, ...(configuration.outgoing ?? [])]),
];

/** Whether both are available, and messages pass in both directions. */
export const canReach = ({ unavailable, rules }: ClusterPeriod, from: Address, to: Address): boolean =>
  !unavailable.has(from) && !unavailable.has(to) && areConnected(rules, from, to);

export const reachesQuorum = (period: ClusterPeriod, server: Address): boolean =>
  isQuorum(period.configuration, (voter) => canReach(period, server, voter));

const hasQuorum = (period: ClusterPeriod): boolean => getVoters(period).some((voter) => reachesQuorum(period, voter));

/** A time in which no server reached a majority. `period` is its longest part. */
export type QuorumLoss = {
  readonly fromMs: number;
  readonly toMs: number;
  readonly durationMs: number;
  readonly period: ClusterPeriod;
};

const getLengthMs = ({ fromMs, toMs }: ClusterPeriod): number => toMs - fromMs;

/** The longest first. */
export const getQuorumLosses = cacheByRun((run: ClusterRun): readonly QuorumLoss[] => {
  const losses: QuorumLoss[] = [];
  for (const period of getClusterPeriods(run)) {
    if (getLengthMs(period) === 0 || hasQuorum(period)) continue;
    const before = losses.at(-1)?.toMs === period.fromMs ? losses.pop() : undefined;
    const { fromMs } = before ?? period;
    const longest = before && getLengthMs(before.period) >= getLengthMs(period) ? before.period : period;
    losses.push({ fromMs, toMs: period.toMs, durationMs: period.toMs - fromMs, period: longest });
  }
  return losses.toSorted((a, b) => b.durationMs - a.durationMs);
});
