import { joinSentences } from '#engine/narration/lostContact.ts';
import { findObstacle } from '#engine/narration/obstacles.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason, Reasons } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { explainIgnoredRepeat } from '../../../common/explanations/noDuplicates.ts';
import { type LeaderElectionTotals, leaderElectionTotals } from '../../model/metrics/totals.ts';
import { LOCK_SERVICE, STORAGE } from '../../model/protocol/addresses.ts';
import type { ElectionHistory, LeaderElection } from '../../model/types.ts';
import { findGrant } from './lockState.ts';
import { explainBlockedElection } from './noLeader.ts';
import { getLeaseNoun } from './strategy.ts';
import { explainRefusedWrite } from './writes.ts';

const getLeadership = (run: ElectionHistory) =>
  run.recorded.fold<LeaderElectionTotals>(leaderElectionTotals.id).stats.leadership;

/** Undefined unless a leader was cut off during the latest downtime. */
function explainDowntime(run: ElectionHistory): Reason<LeaderElection> | undefined {
  const { cutOff, downtime } = getLeadership(run);
  if (cutOff === undefined) return undefined;
  // A partition that replaces another keeps its id.
  const endMicros = downtime.sinceMicros === undefined ? downtime.ended?.atMicros : undefined;
  const fault = run.last(
    ['partitioned', 'linkCut'],
    ({ atMicros, data }) => data.id === cutOff.ruleId && atMicros < (endMicros ?? Number.POSITIVE_INFINITY),
  );
  const blocked = cutOff.service === STORAGE ? 'writing its assignments to' : 'getting new jobs from';
  const cause = [
    fault && run.explainFault(fault),
    cite(`That stopped the leader, ${run.name(cutOff.leader)}, from ${blocked} ${run.name(cutOff.service)}.`),
  ];
  if (downtime.sinceMicros !== undefined)
    return {
      kind: 'trouble',
      question: 'Why can nobody assign jobs?',
      sentences: [...cause, explainNoTakeover(cutOff.leader, run)],
    };
  const end = downtime.ended && cite(`There was a working leader again ${timeLink(downtime.ended)}.`);
  return { kind: 'trouble', question: 'Why could nobody assign jobs?', sentences: [...cause, end] };
}

function explainNoTakeover(leader: Address, run: ElectionHistory): ExplanationSentence | undefined {
  const blocked = explainBlockedElection(run);
  if (blocked !== undefined) return joinSentences(...blocked.sentences.slice(1));
  const grant = findGrant(run);
  if (grant?.data.holder === leader && findObstacle(leader, LOCK_SERVICE, run) === undefined)
    return cite(
      `It can still reach the lock service, and nobody can take over while it renews its ${getLeaseNoun(run)}.`,
      grant,
    );
  return cite('No other coordinator has taken over the work yet.');
}

export const meters: NonNullable<Reasons<LeaderElection>['meters']> = {
  leaderlessMs: explainDowntime,
  leadersNow: (run) => (getLeadership(run).downtime.sinceMicros === undefined ? undefined : explainDowntime(run)),
  jobsDoneTwice: explainIgnoredRepeat,
  staleWritesAccepted(run) {
    const refusal = run.last('writeRefused');
    return refusal && explainRefusedWrite(refusal, run);
  },
};
