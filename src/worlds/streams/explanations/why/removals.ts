import { formatExactMs } from '#common/format/duration.ts';
import { findPendingSignal } from '#engine/narration/plannedStops.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import { getRoundTripMs } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import type { Entry } from '../../model/types.ts';
import { explainRebalanceLoop, explainSilentBatch } from './deferrals.ts';
import { findTimerStart, isAt, joinSentences, type StreamsHistory, type StreamsReason } from './history.ts';
import { findBatchImpediments, findHeartbeatImpediments, findMembershipImpediments } from './impediments.ts';
import { explainOverrun, type Overrun } from './pollLimit.ts';

/* Why a consumer is no longer a member, and why its commit was refused. */

export type RemovalEntry = Entry<'memberRemoved'>;

export const findRemoval = (
  consumer: Address,
  run: StreamsHistory,
  afterId = 0,
  beforeId = NOW,
): RemovalEntry | undefined =>
  run.last('memberRemoved', ({ id, data }) => data.consumer === consumer && id > afterId && id < beforeId);

/** The overrun behind a removal. A static member sends no `leave`, so it ends in another timeout. */
function findOverrunBehind({ id, data }: RemovalEntry, run: StreamsHistory): Overrun | undefined {
  if (data.reason === 'closed') return undefined;
  if (data.reason === 'pollTimeout') return run.last('pollIntervalExceeded', isAt(data.consumer, 0, id));
  const last = run.last(['pollIntervalExceeded', 'partitionsAssigned', 'crashed'], isAt(data.consumer, 0, id));
  return last?.kind === 'pollIntervalExceeded' ? last : undefined;
}

export const describeFailedCommit = (failure: Entry<'commitFailed'>, run: StreamsHistory): ExplanationSentence =>
  cite(`${run.capitalisedName(failure.address)} could not commit ${timeLink(failure)}: its join was pending.`, failure);

export const explainFailedCommit = (failure: Entry<'commitFailed'>, run: StreamsHistory): StreamsReason => ({
  kind: 'trouble',
  question: `Why did the commit of ${run.name(failure.address)} fail?`,
  sentences: [
    describeFailedCommit(failure, run),
    cite('A cooperative member works during a rebalance, but commits only after a poll has read its new generation.'),
  ],
});

export const describeScaleIn = (request: Entry<'terminated' | 'leaveRequested'>): ExplanationSentence =>
  cite(`The number of consumers was lowered ${timeLink(request)}.`, request);

/** What happened, in the order of time. */
export function explainRemoval(removal: RemovalEntry, run: StreamsHistory): ExplanationSentence {
  const { consumer, reason } = removal.data;
  const name = run.name(consumer);
  const overrun = findOverrunBehind(removal, run);
  const left = cite(`${run.capitalisedName(consumer)} left the group ${timeLink(removal)}.`, removal);
  if (reason === 'pollTimeout') return joinSentences(overrun && explainOverrun(overrun, run), left);
  if (reason === 'closed') {
    const request = run.last(['terminated', 'leaveRequested'], isAt(consumer, 0, removal.id));
    const signal = request && findPendingSignal(consumer, run, request.id);
    return joinSentences(signal ? run.explainFault(signal) : request && describeScaleIn(request), left);
  }
  const start = findTimerStart(removal, run);
  const timeout =
    reason === 'sessionTimeout' ? 'after a session timeout without heartbeats' : 'because it hadn’t rejoined in time';
  const crash = run.last(['crashed', 'partitionsAssigned'], isAt(consumer, 0, removal.id));
  const faults =
    reason === 'sessionTimeout'
      ? findHeartbeatImpediments(consumer, run, start.id, removal.id)
      : [findMembershipImpediments, findBatchImpediments].flatMap((find) => find(consumer, run, start.id, removal.id));
  const cause =
    (overrun && explainOverrun(overrun, run)) ??
    (crash?.kind === 'crashed' ? run.explainFault(crash) : undefined) ??
    explainRareHeartbeats(removal, run) ??
    explainSilentBatch(removal, run);
  return joinSentences(
    cause,
    describeFaults(faults, run, [cause]),
    cite(`The coordinator removed ${name} ${timeLink(removal)}, ${timeout}.`, removal),
  );
}

function explainRareHeartbeats(removal: RemovalEntry, run: StreamsHistory): ExplanationSentence | undefined {
  const { id } = findTimerStart(removal, run);
  const intervalMs = run.setting('heartbeatMs', id);
  const limitMs = run.setting(removal.data.reason === 'sessionTimeout' ? 'sessionTimeoutMs' : 'maxPollIntervalMs', id);
  // The first heartbeat after a join is late by a round trip.
  if (intervalMs + getRoundTripMs(run.setting('linkMs', id)) < limitMs) return undefined;
  return cite(`A consumer sends a heartbeat only every ${formatExactMs(intervalMs)}.`);
}

export const explainRemoved = (removal: RemovalEntry, run: StreamsHistory): StreamsReason => ({
  kind: removal.data.reason === 'closed' ? 'neutral' : 'trouble',
  question:
    removal.data.reason === 'closed'
      ? `Why did ${run.name(removal.data.consumer)} leave the group?`
      : `Why was ${run.name(removal.data.consumer)} removed from the group?`,
  sentences: [explainRemoval(removal, run), explainRebalanceLoop(removal, run)],
});

export const explainMissedPoll = (overrun: Overrun, run: StreamsHistory): StreamsReason => ({
  kind: 'trouble',
  question: `Why did ${run.name(overrun.address)} exceed the max poll interval?`,
  sentences: [explainOverrun(overrun, run)],
});

export function describeRefusal(refusal: Entry<'commitRefused'>, run: StreamsHistory): ExplanationSentence {
  const { consumer, error, generation } = refusal.data;
  const stale = generation === undefined ? 'it had given up its generation' : `generation ${generation} was over`;
  const why = error === 'unknownMember' ? 'it was no longer a member' : stale;
  return cite(`The coordinator refused a commit of ${run.name(consumer)} ${timeLink(refusal)}: ${why}.`, refusal);
}

export function explainRefusal(refusal: Entry<'commitRefused'>, run: StreamsHistory): StreamsReason {
  const { consumer, error, generation } = refusal.data;
  const question = `Why was the commit of ${run.name(consumer)} refused?`;
  const statement = describeRefusal(refusal, run);
  const overrun =
    generation === undefined ? run.last('pollIntervalExceeded', isAt(consumer, 0, refusal.id)) : undefined;
  if (overrun !== undefined)
    return {
      kind: 'trouble',
      question,
      sentences: [explainOverrun(overrun, run), statement],
    };
  const cause = run.last(
    ['memberRemoved', 'rebalanceCompleted', 'diskWiped'],
    (entry) =>
      isAt(COORDINATOR, 0, refusal.id)(entry) &&
      (entry.kind === 'diskWiped' ||
        (entry.kind === 'memberRemoved'
          ? error === 'unknownMember' && entry.data.consumer === consumer
          : error !== 'unknownMember')),
  );
  if (cause?.kind === 'memberRemoved')
    return { kind: 'trouble', question, sentences: [explainRemoval(cause, run), statement] };
  const wipe = cause?.kind === 'diskWiped' ? run.explainFault(cause) : undefined;
  return { kind: 'trouble', question, sentences: [wipe, statement] };
}
