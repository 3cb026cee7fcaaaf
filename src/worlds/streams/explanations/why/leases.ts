import { formatExactMs } from '#common/format/duration.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import { getRoundTripMs } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import type { Partition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { formatLeases } from '../wording.ts';
import { findTimerStart, isAt, joinSentences, type StreamsHistory, type StreamsReason } from './history.ts';
import { findHeartbeatImpediments } from './impediments.ts';

/* How a consumer lost a lease, and when another took it. */

export type LeaseEnd = Entry<'leaseTaken' | 'leasesFreed' | 'diskWiped'>;

/** What ended one tenure of a partition. */
export function findLeaseEnd(
  partition: Partition,
  lease: number,
  run: StreamsHistory,
  beforeId = NOW,
): LeaseEnd | undefined {
  const taken = run.last('leaseTaken', ({ data }) => data.lease === lease && data.partition === partition);
  return run.first(
    ['leaseTaken', 'leasesFreed', 'diskWiped'],
    (entry) => isAt(COORDINATOR, taken?.id, beforeId)(entry) && concerns(entry, partition),
  );
}

const concerns = ({ kind, data }: LeaseEnd, partition: Partition): boolean =>
  kind === 'diskWiped' || (kind === 'leaseTaken' ? data.partition === partition : data.partitions.includes(partition));

/** The last time that a partition's lease became free or changed hands. */
const findLeaseChange = (partition: Partition, run: StreamsHistory, beforeId = NOW): LeaseEnd | undefined =>
  run.last(
    ['leaseTaken', 'leasesFreed', 'diskWiped'],
    (entry) => isAt(COORDINATOR, 0, beforeId)(entry) && concerns(entry, partition),
  );

const describeCycle = (run: StreamsHistory, atId = NOW): ExplanationSentence =>
  cite(`A consumer renews and takes leases only every ${formatExactMs(run.setting('heartbeatMs', atId))}.`);

function describeTaking(taking: Entry<'leaseTaken'>, run: StreamsHistory): ExplanationSentence {
  const { consumer, partition, from } = taking.data;
  const took = `${run.capitalisedName(consumer)} took ${formatLeases([partition])}`;
  return cite(
    from === undefined
      ? `${took} in its cycle ${timeLink(taking)}.`
      : `${took} from ${run.name(from)} ${timeLink(taking)}, without asking.`,
    taking,
  );
}

function describeExpiry(expiry: Entry<'leasesFreed'>, run: StreamsHistory): ExplanationSentence {
  const { consumer } = expiry.data;
  const start = findTimerStart(expiry, run);
  const limitMs = run.setting('sessionTimeoutMs', start.id);
  const last = run.last(['crashed', 'partitionsAssigned'], isAt(consumer, 0, expiry.id));
  const isCycleTooLong =
    run.setting('heartbeatMs', start.id) + getRoundTripMs(run.setting('linkMs', start.id)) >= limitMs;
  const cause =
    last?.kind === 'crashed' ? run.explainFault(last) : isCycleTooLong ? describeCycle(run, start.id) : undefined;
  return joinSentences(
    cause,
    describeFaults(findHeartbeatImpediments(consumer, run, start.id, expiry.id), run, [cause]),
    cite(`The leases of ${run.name(consumer)} expired ${timeLink(expiry)}.`, expiry),
  );
}

export function describeLeaseEnd(end: LeaseEnd, run: StreamsHistory): ExplanationSentence {
  if (end.kind === 'diskWiped') return run.explainFault(end);
  if (end.kind === 'leaseTaken') return describeTaking(end, run);
  if (end.data.reason === 'expired') return describeExpiry(end, run);
  return cite(
    `${run.capitalisedName(end.data.consumer)} stopped cleanly, and released its leases ${timeLink(end)}.`,
    end,
  );
}

/** The end of a tenure, and the cycle in which the free lease was taken before `untilId`. */
export function describeTakeover(
  end: LeaseEnd,
  partition: Partition,
  run: StreamsHistory,
  untilId = NOW,
): ExplanationSentence {
  if (end.kind === 'leaseTaken') return describeTaking(end, run);
  const next = run.first('leaseTaken', ({ id, data }) => id > end.id && id <= untilId && data.partition === partition);
  return joinSentences(describeLeaseEnd(end, run), next ? describeTaking(next, run) : describeCycle(run, untilId));
}

export function explainRefusedCheckpoint(refusal: Entry<'checkpointRefused'>, run: StreamsHistory): StreamsReason {
  const { partition, lease = 0 } = refusal.data.offsets[0]!;
  const end = findLeaseEnd(partition, lease, run, refusal.id);
  return {
    kind: 'trouble',
    question: `Why was the checkpoint of ${run.name(refusal.data.consumer)} refused?`,
    sentences: [end && describeLeaseEnd(end, run), cite('Only the holder of a lease may checkpoint.', refusal)],
  };
}

const STEALING = cite('If no lease is free, a consumer steals from an owner that has at least two more than itself.');

export function explainTaking(taking: Entry<'leaseTaken'>, run: StreamsHistory): StreamsReason {
  const { consumer, partition, from } = taking.data;
  const freeing = from === undefined ? findLeaseChange(partition, run, taking.id) : undefined;
  return {
    kind: from === undefined ? 'neutral' : 'trouble',
    question: `Why did ${run.name(consumer)} take ${formatLeases([partition])}?`,
    sentences: [
      freeing && describeLeaseEnd(freeing, run),
      describeTaking(taking, run),
      from === undefined ? cite('A consumer takes free leases up to its share.') : STEALING,
    ],
  };
}

export const explainLeaseEnd = (consumer: Address, end: LeaseEnd, run: StreamsHistory): StreamsReason => ({
  kind: end.kind === 'leasesFreed' && end.data.reason === 'released' ? 'neutral' : 'trouble',
  question: `How did ${run.name(consumer)} lose its lease?`,
  sentences: [describeLeaseEnd(end, run), end.kind === 'leaseTaken' ? STEALING : undefined],
});

/** Why a partition has no owner now. */
export function explainFreeLease(partition: Partition, run: StreamsHistory): ExplanationSentence {
  const end = findLeaseChange(partition, run);
  return joinSentences(end && describeLeaseEnd(end, run), describeCycle(run));
}

export const explainLeaseStore = (run: StreamsHistory): StreamsReason => ({
  kind: 'neutral',
  question: 'What does the lease store do?',
  sentences: [
    cite('It keeps a lease and a checkpoint for each partition, and assigns nothing.'),
    joinSentences(describeCycle(run), cite('A consumer takes free leases up to its share.'), STEALING),
  ],
});
