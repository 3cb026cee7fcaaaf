import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { advanceTimeline, listFaultPeriods, NO_FAULTS } from '#engine/simulation/metrics/faultTimeline.ts';
import { listEntries } from '../../../../../common/programs/levelHelpers.ts';
import { canReach, getPeriodAt, reachesQuorum } from '../../../../explanations/failures/connectivity.ts';
import { listServers } from '../../../../model/protocol/index.ts';
import type { RaftRun } from '../../../../model/types.ts';
import { PATIENCE_MS } from '../director.ts';

/* Raft promises progress only while a majority can talk and nothing new breaks. So each fault starts a new period. */

export const PATIENCE_MICROS = msToMicros(PATIENCE_MS);
/** A fault's effects can last for the longest election timeout, plus an election. */
export const RECOVERY_MICROS = 4_000_000;

export type Period = { readonly fromMicros: Micros; readonly toMicros: Micros; readonly servers: readonly Address[] };

const listFaults = cacheByRun((run: RaftRun) =>
  listFaultPeriods(run.entries.reduce(advanceTimeline, NO_FAULTS)).map(({ start, end }) => ({
    start,
    fromMicros: start.atMicros,
    toMicros: end?.atMicros ?? run.end.nowMicros,
  })),
);

const listFaultsIn = (run: RaftRun, period: Period) =>
  listFaults(run)
    .filter(({ fromMicros, toMicros }) => fromMicros < period.toMicros && toMicros > period.fromMicros)
    .map(({ start }) => start);

/** Whether one of the servers was frozen or had a wrong clock, so that its timers can't be judged. */
export const hasTimingFault = (run: RaftRun, period: Period): boolean =>
  listFaultsIn(run, period).some(
    ({ kind, address }) => (kind === 'paused' || kind === 'skewed') && period.servers.includes(address),
  );

const listCommands = cacheByRun((run: RaftRun) => listEntries(run, 'commandGiven'));

/** Whether the level or the user made an election timer run out. */
export const hasForcedElection = (run: RaftRun, { fromMicros, toMicros }: Period): boolean =>
  listCommands(run).some(
    ({ atMicros, data }) => data.command.do === 'elect' && atMicros >= fromMicros && atMicros <= toMicros,
  );

function hasBadNetwork(run: RaftRun, period: Period): boolean {
  const lastChange = listCommands(run)
    .filter(({ atMicros }) => atMicros <= period.fromMicros)
    .map(({ data }) => data.command)
    .findLast((command) => command.do === 'set' && command.parameter === 'messageLossProbability');
  const isLossy = lastChange !== undefined && lastChange.value !== 0;
  return isLossy || listFaultsIn(run, period).some(({ kind }) => kind === 'linkSlowed');
}

/** The periods between faults in which `servers` are a majority, reach each other, and hear from nobody else. So partial partitions aren't judged. */
export const listStablePeriods = cacheByRun((run: RaftRun): readonly Period[] => {
  const commands = listCommands(run).filter(({ data }) => !['submit', 'elect'].includes(data.command.do));
  const faultTimes = listFaults(run).flatMap(({ fromMicros, toMicros }) => [fromMicros, toMicros]);
  const starts = [0, ...commands.map(({ atMicros }) => atMicros), ...faultTimes].sort((a, b) => a - b);
  const clusterRun = { recorded: run, parameters: run.end.parameters, endMs: microsToMs(run.end.nowMicros) };
  const all = listServers(run.end);
  return starts.flatMap((fromMicros, index) => {
    const toMicros = starts[index + 1] ?? run.end.nowMicros;
    if (toMicros - fromMicros < RECOVERY_MICROS) return [];
    const network = getPeriodAt(clusterRun, microsToMs((fromMicros + toMicros) / 2));
    const servers = all.filter((server) => reachesQuorum(network, server));
    const others = all.filter((server) => !servers.includes(server));
    const reachesAll = (from: Address) => servers.every((to) => canReach(network, from, to));
    const reachesNone = (from: Address) =>
      network.unavailable.has(from) || servers.every((to) => findBlockingRule(network.rules, from, to) !== undefined);
    const isStable = servers.length > 0 && servers.every(reachesAll) && others.every(reachesNone);
    const period = { fromMicros, toMicros, servers };
    return isStable && !hasBadNetwork(run, period) ? [period] : [];
  });
});

/** How long a check waits for progress, and in which periods. */
export type Patience = { readonly micros: Micros; listPeriods(run: RaftRun): readonly Period[] };

/** A level forces only a few elections in a row, so they count towards its time. */
export const LEVEL_PATIENCE: Patience = { micros: PATIENCE_MICROS, listPeriods: listStablePeriods };

/** What remains of each stable period after its last forced election. */
export const listUndisturbedPeriods = (run: RaftRun): readonly Period[] =>
  listStablePeriods(run).map((period) => {
    const last = listCommands(run).findLast(
      ({ atMicros, data }) => data.command.do === 'elect' && atMicros < period.toMicros,
    );
    return { ...period, fromMicros: Math.max(period.fromMicros, last?.atMicros ?? 0) };
  });
