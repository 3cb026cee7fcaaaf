import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import type { Entry } from '../../model/types.ts';
import { getRecordMs } from '../recordCost.ts';
import {
  findBatch,
  findTimerStart,
  getParametersAt,
  isAt,
  joinSentences,
  type Moment,
  type StreamsHistory,
  type StreamsReason,
} from './history.ts';
import { findBatchImpediments, findHeartbeatImpediments } from './impediments.ts';

/* Why a cooperative member loses its session during a batch, and why that repeats: rule 7 of the world's README. */

type Deferral = Entry<'assignmentDeferred'>;
type Removal = Entry<'memberRemoved'>;

/** The reply to a join that was still unread when the member's last session began, unless a fault silenced the member. */
function findDeferralBehind(removal: Removal, run: StreamsHistory): Deferral | undefined {
  const { consumer, reason } = removal.data;
  const last = run.last(['assignmentDeferred', 'crashed'], isAt(consumer, 0, removal.id));
  if (reason !== 'sessionTimeout' || last?.kind !== 'assignmentDeferred') return undefined;
  const { id } = findTimerStart(removal, run);
  if (run.first(['partitionsAssigned', 'partitionsRevoked'], isAt(consumer, last.id, id))) return undefined;
  return findHeartbeatImpediments(consumer, run, id, removal.id).length === 0 ? last : undefined;
}

const describeDeferral = (deferral: Deferral, run: StreamsHistory): ExplanationSentence =>
  cite(
    `${run.capitalisedName(deferral.address)} was in a batch when the answer to its join came ${timeLink(deferral)}, and sent no heartbeats until its next poll.`,
    deferral,
  );

export const explainDeferral = (deferral: Deferral, run: StreamsHistory): StreamsReason => ({
  kind: 'trouble',
  question: `Why did ${run.name(deferral.address)} leave the answer to its join unread?`,
  sentences: [describeDeferral(deferral, run)],
});

/** The faults that held a batch up, unless the settings alone make it outlast the session. */
function explainLongBatch(deferral: Deferral, removal: Removal, run: StreamsHistory): ExplanationSentence | undefined {
  const batch = findBatch(deferral, run);
  if (batch === undefined) return undefined;
  const parameters = getParametersAt(batch.id, run);
  if (batch.data.records.length * getRecordMs(parameters) > parameters.sessionTimeoutMs) return undefined;
  return describeFaults(findBatchImpediments(deferral.address, run, batch.id, removal.id), run);
}

/** Undefined if the member was removed for another reason. */
export function explainSilentBatch(removal: Removal, run: StreamsHistory): ExplanationSentence | undefined {
  const deferral = findDeferralBehind(removal, run);
  return deferral && joinSentences(explainLongBatch(deferral, removal, run), describeDeferral(deferral, run));
}

/** Whether a generation in this period lasted for longer than a removed member may take to finish its batch. */
export function hasSettled(from: Moment, to: Moment, run: StreamsHistory): boolean {
  const limitMs = Math.max(run.setting('maxPollIntervalMs', to.id), run.setting('sessionTimeoutMs', to.id));
  return run
    .all('rebalanceCompleted', ({ id }) => id > from.id && id < to.id)
    .some((start) => {
      const end = run.first('rebalanceStarted', ({ id }) => id > start.id && id < to.id) ?? to;
      return end.atMicros - start.atMicros > msToMicros(limitMs);
    });
}

/** Removals during a batch, between which the group never settled. */
export type RebalanceLoop = { readonly first: Removal; readonly last: Removal };

/** The loop that led up to a removal. */
export function findRebalanceLoop(last: Removal, run: StreamsHistory): RebalanceLoop | undefined {
  if (findDeferralBehind(last, run) === undefined) return undefined;
  let first = last;
  for (const earlier of run.all('memberRemoved', ({ id }) => id < last.id).toReversed()) {
    if (hasSettled(earlier, first, run) || findDeferralBehind(earlier, run) === undefined) break;
    first = earlier;
  }
  return first === last ? undefined : { first, last };
}

export const describeRebalanceLoop = ({ first, last }: RebalanceLoop): ExplanationSentence =>
  cite(
    'Batches outlasted the session timeout in one cooperative rebalance after another. Each removed member rejoins, which begins the next.',
    first,
    last,
  );

export function explainRebalanceLoop(removal: Removal, run: StreamsHistory): ExplanationSentence | undefined {
  const loop = findRebalanceLoop(removal, run);
  return loop && describeRebalanceLoop(loop);
}
