import { getEntryMs, RunEvents } from '../../../../narration/runEvents.ts';
import { areConnected } from '../../../../simulation/kernel/network.ts';
import type { Address, Rule } from '../../../../simulation/kernel/types.ts';
import { type Configuration, initialConfiguration, isQuorum } from '../../model/protocol/index.ts';
import type { RaftEntryKind, ReplicatedQueue } from '../../model/types.ts';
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

const CHANGE_KINDS: ReadonlySet<RaftEntryKind> = new Set([
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'diskHung',
  'diskFreed',
  'partitioned',
  'healed',
  'linkCut',
  'linkMended',
  'configurationChanged',
]);

/** Caches what is derived from a run, because most detectors ask for it. */
export function cacheByRun<T, Run extends object = RaftEvidence>(derive: (run: Run) => T): (run: Run) => T {
  const cache = new WeakMap<Run, T>();
  return (run) => {
    if (!cache.has(run)) cache.set(run, derive(run));
    return cache.get(run)!;
  };
}

const getClusterPeriods = cacheByRun((run: ClusterRun): readonly ClusterPeriod[] => {
  const events = new RunEvents<ReplicatedQueue>(run.recorded.scenario, run.recorded.world);
  const hungDisks = new Set<Address>();
  const affected = new Set<Address>();
  let configuration = initialConfiguration('server-1', run.parameters);
  const starts: Omit<ClusterPeriod, 'toMs'>[] = [{ fromMs: 0, configuration, unavailable: new Set(), rules: [] }];
  for (const entry of run.recorded.entries) {
    if (!CHANGE_KINDS.has(entry.kind)) continue;
    events.addEntry(entry);
    affected.add(entry.address);
    if (entry.kind === 'configurationChanged') configuration = entry.data;
    if (entry.kind === 'diskHung') hungDisks.add(entry.address);
    if (entry.kind === 'diskFreed' || entry.kind === 'crashed') hungDisks.delete(entry.address);
    const unavailable = [...affected].filter((address) => hungDisks.has(address) || events.getStatus(address) !== 'up');
    starts.push({ fromMs: getEntryMs(entry), configuration, unavailable: new Set(unavailable), rules: events.rules });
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
