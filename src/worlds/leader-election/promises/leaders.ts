import { spokenAddress } from '../../../kernel/addresses.ts';
import { getProcess } from '../../../kernel/processLookup.ts';
import type { Address } from '../../../kernel/types.ts';
import type { ActingLeader } from '../protocol/actingLeaders.ts';
import { hasLockService, LOCK_SERVICE } from '../protocol/addresses.ts';
import { isJudgedByService } from '../protocol/timing.ts';
import type { Entry, View } from '../types.ts';
import { breaks, type ElectionHistory, setFault } from './history.ts';

/** By true simulated time, at most one coordinator acts as leader. */
export function checkOne(history: ElectionHistory, entry: Entry): ElectionHistory {
  const { acting } = history;
  if (acting.length < 2) return setFault(history, 'atMostOneLeader', undefined, entry);
  const names = acting.map(({ who, token }) => `${spokenAddress(who)} (token ${token})`);
  const because = `${sentence(names.join(' and '))} act as leaders at the same time.`;
  return setFault(history, 'atMostOneLeader', { because, by: acting.map(({ who }) => who) }, entry);
}

/**
 * A coordinator stops acting before another one is put in charge. With a lock service that is the moment at which the service's
 * disk has the new grant: before, a crash could still lose it. Without a lock service a standby takes over by itself, so it is the
 * moment at which it begins to act.
 */
export function checkKnows(history: ElectionHistory, entry: Entry, view: View): ElectionHistory {
  const { acting } = history;
  const because = hasLockService(view.parameters.strategy) ? givenByService(acting, view) : takenByAnother(acting);
  return setFault(history, 'leaderKnowsItLeads', because, entry);
}

type Ignorance = { readonly because: string; readonly by: readonly Address[] } | undefined;

function givenByService(acting: readonly ActingLeader[], view: View): Ignorance {
  if (acting.length === 0) return undefined;
  const grant = getProcess(view, LOCK_SERVICE)?.disk?.grant;
  if (grant === undefined) return undefined;
  const ignorant = acting.filter(({ who }) => who !== grant.holder);
  const [first] = ignorant;
  if (first === undefined) return undefined;
  const clock = isJudgedByService(view.parameters) ? 'the lock service' : spokenAddress(grant.holder);
  const old = `${sentence(spokenAddress(first.who))} still acts as leader with token ${first.token}`;
  const because = `${old}, but the lock service has granted the lease to ${spokenAddress(grant.holder)} with token ${grant.token}. By the clock of ${clock}, the old lease had run out.`;
  return { because, by: ignorant.map(({ who }) => who) };
}

function takenByAnother(acting: readonly ActingLeader[]): Ignorance {
  const ignorant = acting.slice(0, -1);
  const [first] = ignorant;
  if (first === undefined) return undefined;
  const by = acting[acting.length - 1]!;
  const old = `${sentence(spokenAddress(first.who))} still acts as leader with token ${first.token}`;
  const because = `${old}, but ${spokenAddress(by.who)} thought that it had crashed, and has taken over with token ${by.token}.`;
  return { because, by: ignorant.map(({ who }) => who) };
}

/** A coordinator that writes to storage acts as leader, even if it steps down in the same instant. */
export function checkWriting(before: ElectionHistory, entry: Entry<'messageSent'>): ElectionHistory {
  if (entry.data.message.kind !== 'write') return before;
  let history = before;
  for (const promise of Object.keys(before.faults)) {
    const fault = before.faults[promise]!;
    if (fault.by.includes(entry.address)) history = breaks(history, promise, fault);
  }
  return history;
}

function sentence(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}
