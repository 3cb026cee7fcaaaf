import { capitalize } from '#common/utils/text.ts';
import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { eachJobTakesEffectOnce } from '../../../common/model/eachJobTakesEffectOnce.ts';
import { ACTING_KINDS, isCoordinator, updateActingLeaders } from '../protocol/actingLeaders.ts';
import { LOCK_SERVICE, STORAGE } from '../protocol/addresses.ts';
import { type JobTracker, jobTrackerFold } from '../protocol/jobTracker.ts';
import type { Entry, Kind, LeaderElection, View } from '../types.ts';
import { confirmPendingViolations, type ElectionInvariantHistory, EMPTY_ELECTION_HISTORY } from './history.ts';
import { checkAtMostOneLeader, checkLeaderKnowsItLeads, checkWriteSent } from './leaders.ts';
import { someoneLeadsEventually } from './someoneLeads.ts';
import { checkLedger } from './writes.ts';

/** Entry kinds after which a coordinator may have started or stopped acting as leader, or a disk may have changed. */
const ELECTION_ENTRY_KINDS: readonly Kind[] = [
  ...ACTING_KINDS,
  'messageSent',
  'diskSynced',
  'diskWiped',
  'parameterChanged',
];

/** Checks one trace entry against all leader and write invariants. */
function checkElection(before: ElectionInvariantHistory, entry: Entry, view: View): ElectionInvariantHistory {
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

/** Creates a checker for a leader or write invariant. They all share one fold, so each entry is processed once. */
function createChecker(id: string, title: string, sentence: string): Checker<ElectionInvariantHistory, LeaderElection> {
  return {
    id,
    title,
    sentence,
    entryKinds: ELECTION_ENTRY_KINDS,
    start: EMPTY_ELECTION_HISTORY,
    step: checkElection,
    verdict: (history, { atMicros }) => {
      const broken = confirmPendingViolations(history, atMicros).broken[id];
      return broken === undefined ? { kind: 'kept' } : { kind: 'broken', ...broken };
    },
  };
}

/** Every job that the job board has acknowledged is either done or still held by some process. */
const noJobLost: Checker<JobTracker, LeaderElection> = {
  id: 'noJobLost',
  title: 'No job is lost',
  sentence: 'Every job that was accepted is done, or still on the job board, assigned or on its way.',
  entryKinds: jobTrackerFold.entryKinds,
  start: jobTrackerFold.start,
  step: jobTrackerFold.step,
  verdict: ({ losses, lost }) => {
    const { first } = losses;
    if (first === undefined) return { kind: 'kept' };
    const others = lost === 1 ? '' : ` (the first of ${lost} so far)`;
    const reason = capitalize(first.because);
    return { kind: 'broken', atMicros: first.atMicros, entryId: first.entryId, because: `${reason}${others}.` };
  },
};

/** The safety and liveness checkers of this world. */
export const leaderElectionCheckers: readonly Checker[] = [
  createChecker('atMostOneLeader', 'At most one leader', 'At every moment, at most one coordinator acts as leader.'),
  createChecker(
    'leaderKnowsItLeads',
    'Only the rightful leader acts',
    'A coordinator stops acting as leader before another one is put in charge.',
  ),
  createChecker(
    'noStaleWriteAccepted',
    'No write is accepted after a newer leader’s',
    'Once storage has accepted a write from a newer leader, it accepts none from an older one. This doesn’t cover a replaced leader that writes first.',
  ),
  eachJobTakesEffectOnce,
  noJobLost,
  someoneLeadsEventually,
];
