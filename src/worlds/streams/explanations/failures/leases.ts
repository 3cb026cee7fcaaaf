import { formatExactMs } from '#common/format/duration.ts';
import { maxOf } from '#common/utils/math.ts';
import { roundDown, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { getRoundTripMs, usesLeases } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import type { Entry } from '../../model/types.ts';
import { formatLeases } from '../wording.ts';
import { HARMLESS_REPEATS, IDEMPOTENT, OFFSET_WITH_RESULT } from './duplicates.ts';
import { explainAbsence, explainRemoval, findRepeats, isRepeatHarm, type Repeat } from './removals.ts';
import { findSeparation, getLongestBatchMs } from './timing.ts';
import { type HarmId, REPEATS, type StreamsEvidence, type StreamsFailure, type StreamsFix, WAITS } from './types.ts';

/* Leases that move while their owner still works, or stay with one that is gone. */

/** Microsoft advises at least 10 s between cycles, and an expiry of three cycles: "EventProcessorClientOptions". */
const SHORTEST_USUAL = { heartbeatMs: 10 * SECOND_MS, sessionTimeoutMs: 30 * SECOND_MS } as const;
const CYCLES_PER_LEASE = 3;

const OVERLAP_HARMS = [...REPEATS, 'oneConsumerPerPartition'] as const;

type LeaseEnd = Entry<'leaseTaken' | 'leasesFreed'>;

/** The first lease that a live consumer lost in one way. If the harm is duplicates, it must have caused them. */
function findLoss<End extends LeaseEnd>(
  run: StreamsEvidence,
  harmId: HarmId,
  test: (entry: LeaseEnd) => entry is End,
): End | undefined {
  if (!isRepeatHarm(harmId)) return [...run.all('leaseTaken'), ...run.all('leasesFreed')].find(test);
  const isCause = (repeat: Repeat): repeat is Repeat & { kind: 'lease'; entry: End } =>
    repeat.kind === 'lease' && test(repeat.entry);
  return findRepeats(run, isCause)[0]?.entry;
}

export const leaseStolen: StreamsFailure = {
  id: 'lease-stolen',
  harms: OVERLAP_HARMS,
  detect(run, harmId) {
    const theft = findLoss(
      run,
      harmId,
      (entry): entry is Entry<'leaseTaken'> => entry.kind === 'leaseTaken' && entry.data.from !== undefined,
    );
    if (theft === undefined) return undefined;
    const { consumer, partition, from } = theft.data;
    return {
      cause: `${run.capitalisedName(consumer)} took ${formatLeases([partition])} ${timeLink(theft)}, to even out the work. It began at the last checkpoint, while ${run.name(from)} was further on, and had not been asked.`,
      explanation: `To even out the work, a consumer takes over part of another’s share without asking. The old owner finds out only later. ${explainRemoval(harmId)}`,
      fixes: harmId === 'duplicates' ? [IDEMPOTENT, OFFSET_WITH_RESULT] : [],
      advice:
        harmId === 'duplicatesIgnored'
          ? HARMLESS_REPEATS
          : 'Leases move at every scale-out and deploy, so only the storage can make the overlap harmless.',
    };
  },
};

export const leaseExpired: StreamsFailure = {
  id: 'lease-expired',
  harms: OVERLAP_HARMS,
  detect(run, harmId) {
    const isAlive = ({ id, data }: LeaseEnd) =>
      run.last(['crashed', 'partitionsAssigned'], (entry) => entry.address === data.consumer && entry.id < id)?.kind !==
      'crashed';
    const expiry = findLoss(
      run,
      harmId,
      (entry): entry is Entry<'leasesFreed'> =>
        entry.kind === 'leasesFreed' && entry.data.reason === 'expired' && isAlive(entry),
    );
    if (expiry === undefined) return undefined;
    const toMs = getEntryMs(expiry);
    const { consumer } = expiry.data;
    const { heartbeatMs, sessionTimeoutMs, linkMs } = run.getParametersAt(toMs);
    const isCycleTooLong = heartbeatMs + getRoundTripMs(linkMs) >= sessionTimeoutMs;
    const period = { fromMs: toMs - sessionTimeoutMs, toMs };
    const fault = isCycleTooLong
      ? undefined
      : (findSeparation(run, [consumer, COORDINATOR], period) ??
        run.findFault('slowLink', { ...period, target: consumer }));
    const reason = isCycleTooLong
      ? `It renews them only every ${formatExactMs(heartbeatMs)}.`
      : fault
        ? `Its renewals stopped after ${fault.text}.`
        : 'Its renewals came too late.';
    return {
      fault,
      cause: `The leases of ${run.name(consumer)} last ${formatExactMs(sessionTimeoutMs)}, and expired ${timeLink(expiry)}. ${reason} It didn’t know that, and went on with what it had fetched.`,
      explanation: `A consumer keeps its share of the stream only by renewing it regularly. One didn’t renew in time, and lost its share without noticing. ${explainRemoval(harmId)}`,
      fixes: [
        isCycleTooLong && {
          id: 'renew-sooner',
          changes: { heartbeatMs: roundDown(sessionTimeoutMs / CYCLES_PER_LEASE) },
        },
        harmId === 'duplicates' && IDEMPOTENT,
        harmId === 'duplicates' && OFFSET_WITH_RESULT,
      ],
      advice: 'A freeze or a network fault can outlast any lease. Only the storage can make that harmless.',
    };
  },
};

export const leaseTakeover: StreamsFailure = {
  id: 'lease-takeover',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    if (!usesLeases(run.parameters)) return undefined;
    const fault =
      run.findFault(['crash', 'pause', 'partition', 'cut', 'terminate'], { target: 'consumer' }) ??
      run.findFault('deploy');
    const release = run.first('leasesFreed', ({ data }) => data.reason === 'released');
    if (fault === undefined && release === undefined) return undefined;
    const { sessionTimeoutMs, heartbeatMs } = run.getParametersAt(fault?.fromMs ?? getEntryMs(release!));
    const isClean = fault === undefined || fault.command.do === 'terminate' || fault.command.do === 'deploy';
    const cycle = `only in its cycle, every ${formatExactMs(heartbeatMs)}`;
    const shorter: StreamsFix = {
      id: 'shorter-lease',
      changes: {
        sessionTimeoutMs: Math.min(sessionTimeoutMs, SHORTEST_USUAL.sessionTimeoutMs),
        heartbeatMs: Math.min(heartbeatMs, SHORTEST_USUAL.heartbeatMs),
      },
      measuredBy: 'longestWaitMs',
    };
    return {
      fault,
      cause: isClean
        ? `A consumer that stops cleanly releases its leases, but another takes them ${cycle}.`
        : `After ${fault.text}, a silent consumer’s leases stay valid for up to ${formatExactMs(sessionTimeoutMs)}. Another consumer then takes them ${cycle}.`,
      explanation: isClean
        ? `A consumer that stops gives up its share of the stream. The others look for a free share only every ${formatExactMs(heartbeatMs)}, so its records had to wait.`
        : explainAbsence(sessionTimeoutMs),
      fixes: [
        (sessionTimeoutMs > SHORTEST_USUAL.sessionTimeoutMs || heartbeatMs > SHORTEST_USUAL.heartbeatMs) && shorter,
      ],
      advice: 'That is how leases recover. With a shorter expiry, brief freezes would move them too.',
      expectedDelayMs:
        maxOf(run.periods.map((period) => (isClean ? 0 : period.sessionTimeoutMs) + period.heartbeatMs)) +
        getLongestBatchMs(run),
    };
  },
};
