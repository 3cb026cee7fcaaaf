import { getEntryIdAt } from '#engine/narration/activeFaults.ts';
import { explainSkew, findRoundTripImpediments, type Impediment, type Period } from '#engine/narration/impediments.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import type { RaftHistory } from '../../model/types.ts';
import { type Election, getDeliveries, isVote } from './clusterHistory.ts';
import { findDiskFaults } from './disks.ts';
import { getOtherMembers } from './membership.ts';

/* Why a leader or a candidate got no replies from the other servers. */

/** What kept these servers from replying in time. A server writes to its disk before it confirms an entry or votes. */
export function findReplyImpediments(
  caller: Address,
  callees: readonly Address[],
  period: Period,
  run: RaftHistory,
): readonly Impediment[] {
  const waitsForDisk = run.setting('answersAfterSync', getEntryIdAt(run, period.untilMicros));
  return callees.flatMap((callee) => [
    ...findRoundTripImpediments(caller, callee, period, run),
    ...(waitsForDisk ? findDiskFaults(callee, period, run) : []),
  ]);
}

/** What kept a leader from committing: its own disk, or the other members' replies. */
export const findCommitImpediments = (leader: Address, period: Period, run: RaftHistory): readonly Impediment[] => [
  ...findDiskFaults(leader, period, run),
  ...findReplyImpediments(leader, getOtherMembers(leader, run, getEntryIdAt(run, period.untilMicros)), period, run),
];

/** The other members of which no reply of this kind reached a server during a period. */
export function getSilentMembers(
  address: Address,
  replyKinds: readonly string[],
  period: Period,
  run: RaftHistory,
): readonly Address[] {
  const untilId = getEntryIdAt(run, period.untilMicros);
  const replies = getDeliveries(
    run,
    untilId,
    ({ kind }, entry) => entry.address === address && entry.atMicros > period.sinceMicros && replyKinds.includes(kind),
  );
  return getOtherMembers(address, run, untilId).filter((member) => !replies.some(({ data }) => data.from === member));
}

/** What kept the votes from a candidate, until it won, gave up or tried again, and at most until `untilMicros`. */
export function findElectionImpediments(
  election: Election,
  untilMicros: Micros,
  run: RaftHistory,
): readonly (Impediment | undefined)[] {
  const { address, atMicros } = election;
  const end = run.first(
    ['electionStarted', 'stateEntered', 'crashed'],
    (entry) => entry.address === address && entry.atMicros > atMicros && entry.atMicros <= untilMicros,
  );
  const period = { sinceMicros: atMicros, untilMicros: end?.atMicros ?? untilMicros };
  const silent = getSilentMembers(address, [isVote(election) ? 'requestVoteReply' : 'preVoteReply'], period, run);
  const state =
    end && run.last('stateEntered', (entry) => entry.address === address && entry.atMicros <= end.atMicros)?.data.state;
  const isWon = state === 'leader' || (state === 'candidate' && !isVote(election));
  const hasTimedOut = !isWon && end !== undefined && run.get(end.causeId)?.kind === 'timerFired';
  // A winner needed only the servers that replied, and they may have been slow.
  const awaited = getOtherMembers(address, run, election.id).filter((member) => silent.includes(member) !== isWon);
  return [
    ...findReplyImpediments(address, awaited, period, run),
    ...(isVote(election) ? findDiskFaults(address, period, run) : []),
    hasTimedOut ? explainSkew(address, 'fast', 'its election timeout ran out early', period, run) : undefined,
  ];
}
