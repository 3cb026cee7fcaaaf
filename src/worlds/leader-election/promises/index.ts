import { eachJobTakesEffectOnce } from '../../../jobs/eachJobTakesEffectOnce.ts';
import type { Watcher } from '../../../promises/promise.ts';
import type { LeaderElection } from '../types.ts';
import { type ElectionHistory, letTimePass, NO_HISTORY } from './history.ts';
import { noJobLost } from './noJobLost.ts';
import { someoneLeadsEventually } from './someoneLeads.ts';
import { HEARD, watchElection } from './watch.ts';

export type { ElectionHistory } from './history.ts';

/** Creates a checker for a leader or write invariant. They all share one fold, so each entry is processed once. */
function createChecker(id: string, title: string, sentence: string): Watcher<ElectionHistory, LeaderElection> {
  return {
    id,
    title,
    sentence,
    hears: HEARD,
    start: NO_HISTORY,
    step: watchElection,
    verdict: (history, { atMicros }) => {
      const broken = letTimePass(history, atMicros).broken[id];
      return broken === undefined ? { kind: 'kept' } : { kind: 'broken', ...broken };
    },
  };
}

/** The safety and liveness checkers of this world. */
export const electionWatchers: readonly Watcher[] = [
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
