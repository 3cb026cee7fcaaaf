import { ACTING_KINDS, isCoordinator, updateActingLeaders } from '../protocol/actingLeaders.ts';
import { LOCK_SERVICE, STORAGE } from '../protocol/addresses.ts';
import type { Entry, Kind, View } from '../types.ts';
import { confirmPendingViolations, type ElectionHistory } from './history.ts';
import { checkAtMostOneLeader, checkLeaderKnowsItLeads, checkWriteSent } from './leaders.ts';
import { checkLedger } from './writes.ts';

/** Entry kinds after which a coordinator may have started or stopped acting as leader, or a disk may have changed. */
export const ELECTION_ENTRY_KINDS: readonly Kind[] = [
  ...ACTING_KINDS,
  'messageSent',
  'diskSynced',
  'diskWiped',
  'parameterChanged',
];

/** Checks one trace entry against all leader and write invariants. */
export function checkElection(before: ElectionHistory, entry: Entry, view: View): ElectionHistory {
  const history = confirmPendingViolations(before, entry.atMicros);
  const { kind, address } = entry;
  if (entry.kind === 'messageSent') return entry.data.to === STORAGE ? checkWriteSent(history, entry) : history;
  const isDisk = kind === 'diskSynced' || kind === 'diskWiped';
  if (isDisk && address === STORAGE) return checkLedger(history, entry, view);
  if (isDisk && address === LOCK_SERVICE) return checkLeaderKnowsItLeads(history, entry, view);
  if (kind === 'parameterChanged') return checkLeaderKnowsItLeads(history, entry, view);
  if (!isCoordinator(address)) return history;
  const acting = updateActingLeaders(history.acting, entry, view);
  if (acting === history.acting) return history;
  return checkLeaderKnowsItLeads(checkAtMostOneLeader({ ...history, acting }, entry), entry, view);
}
