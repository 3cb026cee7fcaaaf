import { formatMs } from '#common/format/duration.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { findNetworkObstacle, findProcessObstacle } from '#engine/narration/obstacles.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { formatProcesses, plainText, timeLink } from '#engine/narration/wording.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { getMemberState } from '../../model/members.ts';
import { usesLeases } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { getCurrentRecord } from '../../model/protocol/consumer.ts';
import type { Member } from '../../model/protocol/coordinator.ts';
import { getGroup } from '../../model/queries.ts';
import type { Entry } from '../../model/types.ts';
import { formatPartitions } from '../wording.ts';
import { explainRebalanceLoop } from './deferrals.ts';
import { isAt, joinSentences, type StreamsHistory, type StreamsReason } from './history.ts';
import { describeScaleIn, explainRemoval, findRemoval } from './removals.ts';

/* Why a rebalance began, and whom it waits for. */

type Start = Entry<'rebalanceStarted'>;

export const findRebalance = (run: StreamsHistory, untilId = NOW): Start | undefined =>
  run.last('rebalanceStarted', ({ id }) => id <= untilId);

/** The rebalance that was under way at a time. */
export function findRebalanceAround(atMicros: Micros, run: StreamsHistory): Start | undefined {
  const last = run.last(['rebalanceStarted', 'rebalanceCompleted'], (entry) => entry.atMicros <= atMicros);
  return last?.kind === 'rebalanceStarted' ? last : undefined;
}

/** What a consumer went through between its last assignment and the join that began a rebalance. */
function findLeadUp({ id, data: { consumer } }: Start, run: StreamsHistory) {
  const last = consumer && run.last(['partitionsRevoked', 'restarted'], isAt(consumer, 0, id));
  // A cooperative member gives up a partition, and takes its new assignment, in one step.
  const isStale =
    last &&
    run.first(
      'partitionsAssigned',
      (entry) => isAt(last.address, last.id, id)(entry) && entry.causeId !== last.causeId,
    );
  return last && !isStale ? last : undefined;
}

/** The removal that began a rebalance, or after which the consumer had to join afresh. */
function findRemovalBehind(start: Start, run: StreamsHistory) {
  const { reason, consumer } = start.data;
  const leadUp = findLeadUp(start, run);
  const isRemoved =
    reason === 'joined' ? leadUp?.kind === 'partitionsRevoked' && leadUp.data.reason === 'lost' : reason !== 'rejoined';
  return consumer !== undefined && isRemoved ? findRemoval(consumer, run, 0, start.id) : undefined;
}

export function explainTrigger(start: Start, run: StreamsHistory): ExplanationSentence {
  const { consumer, reason } = start.data;
  const removal = findRemovalBehind(start, run);
  if (removal !== undefined && reason !== 'joined')
    return joinSentences(explainRemoval(removal, run), decidedBy(cite('That began a rebalance.', start), ['assignor']));
  if (consumer === undefined)
    return cite(`The group began to read the retry topic ${timeLink(start)}, which takes a rebalance.`, start);
  const last = findLeadUp(start, run);
  const joined = decidedBy(
    cite(`${run.capitalisedName(consumer)} ${reason} the group ${timeLink(start)}, which began a rebalance.`, start),
    ['assignor'],
  );
  if (removal !== undefined) return joinSentences(explainRemoval(removal, run), joined);
  if (last?.kind === 'restarted' && reason === 'joined')
    return joinSentences(joined, cite('After a restart, it counts as a new member.', last));
  if (last?.kind !== 'partitionsRevoked') return joined;
  const revoked = `${run.capitalisedName(consumer)} gave up ${formatPartitions(last.data.partitions)} ${timeLink(last)}.`;
  return joinSentences(cite(revoked, last), joined);
}

/** A static member that is scaled in sends no `leave`. */
function explainSilentScaleIn(address: Address, run: StreamsHistory): ExplanationSentence | undefined {
  const { end } = run.recorded;
  if (!end.parameters.staticMembers || usesLeases(end.parameters) || end.process(address) !== undefined)
    return undefined;
  const request = run.last(['terminated', 'leaveRequested'], isAt(address));
  return request && joinSentences(describeScaleIn(request), cite('A static member stops without leaving the group.'));
}

/** Why a member that the coordinator counts on is not there, if it isn't. */
export function explainAbsence(member: Member, run: StreamsHistory): ExplanationSentence | undefined {
  const { address, id } = member;
  const data = getProcesses(run.recorded.end, 'consumer').find((consumer) => consumer.address === address)?.data;
  const crash = data?.memberId === id ? undefined : run.last('crashed', isAt(address));
  const fault =
    explainSilentScaleIn(address, run) ??
    (crash && run.explainFault(crash)) ??
    findProcessObstacle(address, run) ??
    findNetworkObstacle(address, COORDINATOR, run);
  if (usesLeases(run.recorded.end.parameters)) {
    const expiry = run.recorded.end.process(COORDINATOR)?.timers.find(({ name }) => name === `session:${id}`);
    const left = expiry && formatMs(microsToMs(Math.max(0, expiry.dueMicros - run.recorded.end.nowMicros)));
    return (
      fault && joinSentences(fault, left === undefined ? undefined : cite(`Its leases stay valid for another ${left}.`))
    );
  }
  const why =
    getMemberState(member, run.recorded.end) === 'replaced'
      ? 'It is back as a new member, but its old session counts until it times out.'
      : 'The coordinator notices only when the session times out.';
  return fault && joinSentences(fault, cite(why));
}

function explainLateMember(member: Member, run: StreamsHistory): ExplanationSentence {
  const name = run.capitalisedName(member.address);
  const data = getProcesses(run.recorded.end, 'consumer').find(({ address }) => address === member.address)?.data;
  return (
    explainAbsence(member, run) ??
    cite(
      data && getCurrentRecord(data)
        ? `${name} must finish its batch first.`
        : 'A member hears of a rebalance by its next heartbeat, and rejoins at its next poll.',
    )
  );
}

/** Whom the current rebalance waits for. */
export function explainPendingRebalance(run: StreamsHistory): ExplanationSentence | undefined {
  const { members, isRebalancing } = getGroup(run.recorded.end);
  if (!isRebalancing) return undefined;
  const late = members.filter(({ hasJoined }) => !hasJoined);
  if (late.length === 0) return cite('The rebalance waits a moment for more members.');
  const names = formatProcesses(
    late.map(({ address }) => address),
    run.name,
  );
  const slowest = late.find((member) => explainAbsence(member, run)) ?? late[0]!;
  return joinSentences(cite(`The rebalance waits for ${names}.`), explainLateMember(slowest, run));
}

function explainCourse(start: Start, run: StreamsHistory): ExplanationSentence | undefined {
  const end = run.first(['rebalanceCompleted', 'rebalanceStarted'], ({ id }) => id > start.id);
  if (end === undefined && getGroup(run.recorded.end).isRebalancing) return explainPendingRebalance(run);
  if (end?.kind !== 'rebalanceCompleted') return cite('The group was empty before the rebalance could end.');
  const last = run.last(['memberJoined', 'memberRemoved'], isAt(COORDINATOR, start.id, end.id));
  if (last === undefined || last.atMicros !== end.atMicros) return undefined;
  const { consumer } = last.data;
  const waited = `The rebalance waited for ${run.name(consumer)}`;
  if (last.kind === 'memberRemoved') return joinSentences(cite(`${waited}.`, last), explainRemoval(last, run));
  const work = run.last('workFinished', isAt(consumer, start.id, last.id));
  return work && cite(`${waited} to finish its batch.`, work, last);
}

export function explainRebalance(start: Start | undefined, run: StreamsHistory): StreamsReason | undefined {
  if (start === undefined) return undefined;
  const removal = findRemovalBehind(start, run);
  return {
    kind: 'trouble',
    question: `Why did the group rebalance ${plainText(timeLink(start))}?`,
    sentences: [explainTrigger(start, run), explainCourse(start, run), removal && explainRebalanceLoop(removal, run)],
  };
}
