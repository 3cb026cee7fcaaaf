import { capitalize } from '#common/utils/text.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { ActingLeader } from '../protocol/actingLeaders.ts';
import { hasLockService, LOCK_SERVICE } from '../protocol/addresses.ts';
import { isJudgedByService } from '../protocol/timing.ts';
import type { Entry, View } from '../types.ts';
import { type ElectionInvariantHistory, recordViolation, setPendingViolation } from './history.ts';

/** At any true simulated time, at most one coordinator acts as leader. */
export function checkAtMostOneLeader(history: ElectionInvariantHistory, entry: Entry): ElectionInvariantHistory {
  const { acting } = history;
  if (acting.length < 2) return setPendingViolation(history, 'atMostOneLeader', undefined, entry);
  const names = acting.map(({ who, token }) => `${formatAddress(who)} (token ${token})`);
  const because = `${capitalize(names.join(' and '))} act as leaders at the same time.`;
  return setPendingViolation(history, 'atMostOneLeader', { because, by: acting.map(({ who }) => who) }, entry);
}

/**
 * A coordinator must stop acting before its successor is appointed. With a lock service, that is when the new grant
 * reaches the service's disk: until then a crash could still lose it. Without a lock service, it is when a standby
 * starts to act.
 */
export function checkLeaderKnowsItLeads(
  history: ElectionInvariantHistory,
  entry: Entry,
  view: View,
): ElectionInvariantHistory {
  const { acting } = history;
  const because = hasLockService(view.parameters.strategy)
    ? findReplacedByGrant(acting, view)
    : findReplacedByTakeover(acting);
  return setPendingViolation(history, 'leaderKnowsItLeads', because, entry);
}

type StaleLeaders = { readonly because: string; readonly by: readonly Address[] } | undefined;

function findReplacedByGrant(acting: readonly ActingLeader[], view: View): StaleLeaders {
  if (acting.length === 0) return undefined;
  const grant = getProcess(view, LOCK_SERVICE)?.disk?.grant;
  if (grant === undefined) return undefined;
  const staleLeaders = acting.filter(({ who }) => who !== grant.holder);
  const [first] = staleLeaders;
  if (first === undefined) return undefined;
  const clock = isJudgedByService(view.parameters) ? 'the lock service' : formatAddress(grant.holder);
  const old = `${capitalize(formatAddress(first.who))} still acts as leader with fencing token ${first.token}`;
  const because = `${old}, but the lock service has granted the lease to ${formatAddress(grant.holder)} with fencing token ${grant.token}. By the clock of ${clock}, the old lease had expired.`;
  return { because, by: staleLeaders.map(({ who }) => who) };
}

function findReplacedByTakeover(acting: readonly ActingLeader[]): StaleLeaders {
  const staleLeaders = acting.slice(0, -1);
  const [first] = staleLeaders;
  if (first === undefined) return undefined;
  const successor = acting[acting.length - 1]!;
  const old = `${capitalize(formatAddress(first.who))} still acts as leader with fencing token ${first.token}`;
  const because = `${old}, but ${formatAddress(successor.who)} thought that it had crashed, and has taken over with fencing token ${successor.token}.`;
  return { because, by: staleLeaders.map(({ who }) => who) };
}

/** A write to storage confirms the writer's pending violations, even if it steps down in the same instant. */
export function checkWriteSent(
  before: ElectionInvariantHistory,
  entry: Entry<'messageSent'>,
): ElectionInvariantHistory {
  if (entry.data.message.kind !== 'write') return before;
  let history = before;
  for (const invariantId of Object.keys(before.faults)) {
    const pending = before.faults[invariantId]!;
    if (pending.by.includes(entry.address)) history = recordViolation(history, invariantId, pending);
  }
  return history;
}
