import { formatExactMs } from '#common/format/duration.ts';
import type { Checker, Verdict, VerdictContext } from '#engine/simulation/invariants/checker.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { ACTING_KINDS, type ActingLeader, isCoordinator, updateActingLeaders } from '../protocol/actingLeaders.ts';
import { getCoordinators, hasLockService, LOCK_SERVICE } from '../protocol/addresses.ts';
import type { Entry, Kind, LeaderElection, View } from '../types.ts';
import type { ElectionViolation } from './history.ts';
import { getElectionTimeLimitMs } from './timeLimit.ts';

/*
 * No protocol can guarantee a leader under all circumstances (Fischer, Lynch and Paterson, 1985). So this invariant has
 * a time limit (`timeLimit.ts`), which starts at the last fault and runs only while at least one coordinator could
 * lead.
 */

type LivenessState = {
  readonly acting: readonly ActingLeader[];
  /** When the last leader stopped acting; undefined while there is a leader. */
  readonly leaderlessSinceMicros: Micros | undefined;
  /** The time of the last fault, repair, command or parameter change. */
  readonly quietSinceMicros: Micros;
  /** The time limit from then on; undefined while faults keep every coordinator from leading. */
  readonly withinMs: number | undefined;
  /** The last entry that changed this state. */
  readonly entryId: number;
  readonly broken: ElectionViolation | undefined;
};

/** Network faults and repairs, and parameter changes. */
const GLOBAL_DISTURBANCES: readonly Kind[] = [
  'partitioned',
  'healed',
  'linkCut',
  'linkMended',
  'linkSlowed',
  'messageAwaited',
  'parameterChanged',
];

/** Faults, repairs and commands. They count only at a coordinator or the lock service. */
const PROCESS_DISTURBANCES: readonly Kind[] = [
  'started',
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'skewed',
  'slowed',
  'diskWiped',
  'left',
  'commanded',
];

/** Once the faults are over, a new leader is in place within the time limit. */
export const someoneLeadsEventually: Checker<LivenessState, LeaderElection> = {
  id: 'someoneLeadsEventually',
  title: 'A new leader in time',
  sentence: 'Once the faults are over, a new leader is in place within the time limit.',
  entryKinds: [...new Set([...GLOBAL_DISTURBANCES, ...PROCESS_DISTURBANCES, ...ACTING_KINDS])],
  start: {
    acting: [],
    leaderlessSinceMicros: 0,
    quietSinceMicros: 0,
    withinMs: undefined,
    entryId: 0,
    broken: undefined,
  },
  step,
  verdict,
};

function step(state: LivenessState, entry: Entry, view: View): LivenessState {
  const { atMicros, id } = entry;
  const acting = updateActingLeaders(state.acting, entry, view);
  const isDisturbed = isDisturbance(entry);
  const broken = state.broken ?? findMissedDeadline(state, atMicros);
  if (acting === state.acting && !isDisturbed && broken === state.broken) return state;
  const sinceMicros = state.leaderlessSinceMicros ?? atMicros;
  return {
    acting,
    leaderlessSinceMicros: acting.length > 0 ? undefined : sinceMicros,
    quietSinceMicros: isDisturbed ? atMicros : state.quietSinceMicros,
    withinMs: isDisturbed ? getTimeLimitMs(view) : state.withinMs,
    entryId: id,
    broken,
  };
}

function isDisturbance({ kind, address }: Entry): boolean {
  if (GLOBAL_DISTURBANCES.includes(kind)) return true;
  return (isCoordinator(address) || address === LOCK_SERVICE) && PROCESS_DISTURBANCES.includes(kind);
}

function verdict(state: LivenessState, { atMicros }: VerdictContext): Verdict {
  const broken = state.broken ?? findMissedDeadline(state, atMicros);
  if (broken !== undefined) return { kind: 'broken', ...broken };
  if (state.leaderlessSinceMicros === undefined) return { kind: 'kept' };
  if (state.withinMs === undefined)
    return { kind: 'pending', because: 'Because of the faults, no coordinator can lead at the moment.' };
  return { kind: 'pending', because: 'There is no leader, and the time limit has not passed yet.' };
}

/** Uses the state before `nowMicros`: a repair at this instant doesn't mean that someone could have led earlier. */
function findMissedDeadline(state: LivenessState, nowMicros: Micros): ElectionViolation | undefined {
  const { leaderlessSinceMicros, quietSinceMicros, withinMs, entryId } = state;
  if (leaderlessSinceMicros === undefined || withinMs === undefined) return undefined;
  const atMicros = Math.max(leaderlessSinceMicros, quietSinceMicros) + msToMicros(withinMs);
  if (nowMicros <= atMicros) return undefined;
  const because = `Nobody led for ${formatExactMs(withinMs)}, although a coordinator was up and no fault kept it from leading.`;
  return { atMicros, entryId, because };
}

function getTimeLimitMs(view: View): number | undefined {
  return someoneCanLead(view) ? getElectionTimeLimitMs(view.parameters) : undefined;
}

/**
 * Whether at least one coordinator could lead: it is healthy and, if there is a lock service, the service is healthy
 * and reachable in both directions.
 */
function someoneCanLead(view: View): boolean {
  const { strategy, messageLossProbability } = view.parameters;
  const needsService = hasLockService(strategy);
  if (needsService && (messageLossProbability === 1 || !isHealthy(LOCK_SERVICE, view))) return false;
  const all = getCoordinators(view.parameters);
  // Without an election only the configured coordinator can lead.
  const candidates = strategy === 'static' ? all.slice(0, 1) : all;
  return candidates.some(
    (coordinator) => isHealthy(coordinator, view) && !(needsService && isLinkImpaired(coordinator, view)),
  );
}

function isHealthy(address: Address, view: View): boolean {
  const process = view.process(address);
  return process?.status === 'up' && process.clock.ratePpm === TRUE_RATE_PPM && process.slowFactor === 1;
}

/** Whether the network blocks or slows messages between this coordinator and the lock service. */
function isLinkImpaired(coordinator: Address, view: View): boolean {
  const rules = view.rules();
  const isBlocked =
    findBlockingRule(rules, coordinator, LOCK_SERVICE) !== undefined ||
    findBlockingRule(rules, LOCK_SERVICE, coordinator) !== undefined;
  const touches = (from: Address, to: Address) => [from, to].includes(coordinator) && [from, to].includes(LOCK_SERVICE);
  return isBlocked || rules.some((rule) => rule.kind === 'slowLink' && touches(rule.from, rule.to));
}
