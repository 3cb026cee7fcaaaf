import type { Checker } from '../../../simulation/invariants/checker.ts';
import { eachJobTakesEffectOnce } from '../../shared/eachJobTakesEffectOnce.ts';
import type { LeaderElection } from '../types.ts';
import { checkElection, ELECTION_ENTRY_KINDS } from './checkElection.ts';
import { confirmPendingViolations, type ElectionHistory, EMPTY_ELECTION_HISTORY } from './history.ts';
import { noJobLost } from './noJobLost.ts';
import { someoneLeadsEventually } from './someoneLeads.ts';

export type { ElectionHistory } from './history.ts';

/** Creates a checker for a leader or write invariant. They all share one fold, so each entry is processed once. */
function createChecker(id: string, title: string, sentence: string): Checker<ElectionHistory, LeaderElection> {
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
    'No late write is accepted',
    'Storage never accepts a write whose token is lower than one that it has already accepted.',
  ),
  eachJobTakesEffectOnce,
  noJobLost,
  someoneLeadsEventually,
];
