import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { formatFactor } from '#common/format/inWords.ts';
import { maxOf } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { getRoundTripMs, usesLeases } from '../../model/parameters.ts';
import { COORDINATOR, REQUEST_TIMEOUT_MS } from '../../model/protocol/constants.ts';
import { commitsAutomatically } from '../../model/protocol/consumerCommit.actions.ts';
import type { Entry } from '../../model/types.ts';
import { getRecordMs } from '../recordCost.ts';
import { isOverloaded } from './capacity.ts';
import { describeLimit, IDEMPOTENT, OFFSET_WITH_RESULT } from './duplicates.ts';
import { procedures } from './procedures.ts';
import { explainAbsence, explainRemoval, findByTrigger, findExitFault, findRemovals, getRemovals } from './removals.ts';
import { getShorterSession } from './timeouts.ts';
import { getDurationMs, getLongestBatchMs, getWaits, KAFKA_DEFAULTS, maxBy } from './timing.ts';
import { REPEATS, type StreamsEvidence, type StreamsFailure, type StreamsFault, WAITS } from './types.ts';

/* Records wait although the group has the capacity: something is down or slow, or the lag only looks high. */

const formatLength = ({ hasEnded, durationMs }: StreamsFault): string =>
  `${hasEnded ? 'lasted' : 'has not ended after'} ${formatMs(durationMs)}`;

/** After an outage, requests are repeated, and the batches in hand are finished. */
const getRecoveryMs = (run: StreamsEvidence): number => REQUEST_TIMEOUT_MS + getLongestBatchMs(run);

/** A fault that takes one of these processes from a consumer. */
const findOutage = (run: StreamsEvidence, targets: readonly Address[]): StreamsFault | undefined =>
  run
    .findFaults(SILENCING_FAULTS)
    .find(({ addresses }) => !addresses.includes('producer') && targets.some((target) => addresses.includes(target)));

export const uncommittedLag: StreamsFailure = {
  id: 'uncommitted-lag',
  harms: ['lag'],
  detect(run) {
    const parameters = run.getParametersAt(run.endMs);
    const lag = run.metric('lag');
    const doneCount = lag - getWaits(run).filter(({ isOpen }) => isOpen).length;
    const commitMs = maxOf(run.all('offsetsCommitted').map(getEntryMs));
    const isOnSchedule = run.endMs - commitMs <= parameters.autoCommitMs + getLongestBatchMs(run);
    if (!commitsAutomatically(parameters) || !isOnSchedule || doneCount < lag / HEADROOM) return undefined;
    // Such a group is behind, even while most of its lag is done.
    if (isOverloaded(parameters)) return undefined;
    const { autoCommitMs } = KAFKA_DEFAULTS;
    return {
      cause: `The lag counts from the committed offsets, and the consumers commit only every ${formatExactMs(parameters.autoCommitMs)}. Of the ${formatCounted(lag, 'record')} in the lag, ${doneCount} are already processed.`,
      explanation: `The consumers report how far they’ve read only every ${formatExactMs(parameters.autoCommitMs)}, and a record counts as waiting until then. So the backlog looks larger than it is.`,
      fixes: [parameters.autoCommitMs > autoCommitMs && { id: 'commit-more-often', changes: { autoCommitMs } }],
      advice: `The consumers are not behind. ${formatProcedure(procedures['alert-on-growth'])}`,
      expectedDelayMs: getLongestBatchMs(run),
    };
  },
};

const SINK_ADVICE =
  'Give each call to the album a timeout, or pause the partitions and keep polling, so that the consumer stays in the group.';

export const blockedHandler: StreamsFailure = {
  id: 'blocked-handler',
  harms: [...REPEATS, ...WAITS, 'revocations', 'oneConsumerPerPartition'],
  isGeneral: true,
  detect(run, harmId) {
    const removal = findByTrigger(run, findRemovals(run, 'blockedWrite', harmId));
    const isWait = harmId === 'lag' || harmId === 'longestWaitMs';
    const fault = removal?.fault ?? (isWait ? findOutage(run, [RESULT_STORE]) : undefined);
    if (fault === undefined) return undefined;
    const sequel =
      removal &&
      ` ${run.capitalisedName(removal.consumer)} waited past ${describeLimit(removal, run)}, and dropped out of the group.`;
    const advice = fault.hasEnded ? SINK_ADVICE : `Repair the album or the connection to it. ${SINK_ADVICE}`;
    return {
      fault,
      cause: `${capitalize(fault.text)} ${formatLength(fault)}. A consumer doesn’t go on until the album has saved its result.${sequel ?? ''}`,
      explanation: `A consumer doesn’t go on until the album has saved its result, and no answer came. ${isWait ? 'So the records behind that one had to wait.' : `It was stuck for so long that it was dropped from the group. ${explainRemoval(harmId)}`}`,
      fixes: harmId === 'duplicates' ? [IDEMPOTENT, OFFSET_WITH_RESULT] : [],
      advice,
      adviceWithFixes: `Making the repeats harmless doesn’t end the hang. ${advice}`,
      expectedDelayMs: fault.durationMs + getRecoveryMs(run),
    };
  },
};

export const brokerUnreachable: StreamsFailure = {
  id: 'broker-unreachable',
  harms: [...WAITS, 'revocations'],
  isGeneral: true,
  detect(run, harmId) {
    const fault = findOutage(run, harmId === 'revocations' ? [COORDINATOR] : [BROKER, COORDINATOR]);
    if (fault === undefined) return undefined;
    const need = fault.addresses.includes(BROKER)
      ? 'Without the broker, a consumer can’t fetch records.'
      : usesLeases(run.parameters)
        ? 'Without the lease store, a consumer can’t commit or take a lease.'
        : 'Without the coordinator, a consumer can’t commit or join the group.';
    return {
      fault,
      cause: `${capitalize(fault.text)} ${formatLength(fault)}. ${need}`,
      explanation:
        fault.addresses.includes(BROKER) && harmId !== 'revocations'
          ? 'Consumers get all their records from one broker, and no other can stand in for it. While it was out of reach, records had to wait.'
          : `Consumers need the coordinator to report their progress and to keep their shares of the stream. It was out of reach. ${harmId === 'revocations' ? explainRemoval(harmId) : 'So records had to wait.'}`,
      advice: `Repair ${run.name(fault.addresses.includes(BROKER) ? BROKER : COORDINATOR)} or the network, because no consumer setting helps. Real systems run copies (replicas), so that another can take over.`,
      expectedDelayMs: fault.durationMs + getRecoveryMs(run),
    };
  },
};

/** The periods in which no consumer was running. */
function getStandstills(run: StreamsEvidence) {
  const changes = [...run.all('started'), ...run.all('restarted'), ...run.all('crashed'), ...run.all('left')]
    .filter(({ address }) => run.first('started', (start) => start.address === address)?.data.process === 'consumer')
    .toSorted((a, b) => a.id - b.id);
  const running = new Set<Address>();
  const standstills: { exit: Entry<'crashed' | 'left'>; fromMs: number; toMs: number }[] = [];
  for (const change of changes) {
    const atMs = getEntryMs(change);
    if (change.kind === 'crashed' || change.kind === 'left') {
      if (running.delete(change.address) && running.size === 0)
        standstills.push({ exit: change, fromMs: atMs, toMs: run.endMs });
    } else {
      if (running.size === 0 && standstills.length > 0) standstills.at(-1)!.toMs = atMs;
      running.add(change.address);
    }
  }
  return standstills;
}

/** Whether every consumer is down, frozen or cut off for as long as this fault lasts. */
function silencesLastConsumer({ fromMs, toMs }: StreamsFault, run: StreamsEvidence): boolean {
  const silent = run
    .findFaults(['crash', 'pause', 'partition'], { target: 'consumer' })
    .filter((other) => other.fromMs <= fromMs && other.toMs >= toMs)
    .flatMap(({ addresses }) => addresses.filter((address) => parseAddress(address).kind === 'consumer'));
  return [fromMs, toMs].every((atMs) => run.getParametersAt(atMs).consumers <= new Set(silent).size);
}

/** The group has nobody to hand a silent consumer's partitions to. */
function detectSilentGroup(run: StreamsEvidence) {
  const fault = run
    .findFaults(['crash', 'pause', 'partition'], { target: 'consumer' })
    .find((candidate) => silencesLastConsumer(candidate, run));
  if (fault === undefined) return undefined;
  const isSole = run.getParametersAt(fault.fromMs).consumers === 1;
  return {
    fault,
    cause: `${capitalize(fault.text)} ${formatLength(fault)}, and the group has no other ${isSole ? '' : 'working '}consumer.`,
    explanation: `${isSole ? 'The only consumer was out of action, and there was no other to take over' : 'All consumers were out of action at the same time, so none could take over from another'}. With nobody reading the stream, records could only pile up.`,
    advice: `Run ${isSole ? 'a second' : 'another'} consumer. It takes over ${usesLeases(run.parameters) ? 'once the leases have expired' : 'after the session timeout'}.`,
    expectedDelayMs: fault.durationMs + getRecoveryMs(run),
  };
}

export const consumersStopped: StreamsFailure = {
  id: 'consumers-stopped',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const standstill = maxBy(getStandstills(run), getDurationMs);
    if (standstill === undefined) return detectSilentGroup(run);
    const { exit, toMs } = standstill;
    const fault = findExitFault(exit, run);
    const durationMs = getDurationMs(standstill);
    const { consumers, partitions } = run.getParametersAt(run.endMs);
    const limit =
      toMs < run.endMs && consumers > partitions
        ? ` Only ${partitions} of the ${consumers} consumers can work off the backlog, because a partition has only one reader.`
        : '';
    return {
      fault,
      cause: `After ${fault?.text ?? `the last one stopped ${timeLink(exit)}`}, no consumer ${toMs < run.endMs ? 'was' : 'has been'} running for ${formatMs(durationMs)}.${limit}`,
      explanation:
        'Records wait in the stream until a consumer reads them. With no consumer running, they could only pile up.',
      advice:
        'Restart consumers automatically, and alert on the backlog. The stream keeps the records meanwhile, unless they expire.',
      expectedDelayMs: durationMs + getRecordMs(run.getParametersAt(toMs)),
    };
  },
};

export const consumerAway: StreamsFailure = {
  id: 'consumer-away',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    if (usesLeases(run.parameters)) return undefined;
    const stops = [...run.findFaults('terminate', { target: 'consumer' }), ...run.findFaults('deploy')];
    const absences: readonly StreamsFault[] = [
      ...run.findFaults(SILENCING_FAULTS, { target: 'consumer' }),
      ...stops.filter(({ fromMs }) => run.getParametersAt(fromMs).staticMembers),
    ];
    const removals = getRemovals(run).filter(({ entry }) => entry.kind === 'memberRemoved');
    const fault = run.faults.find(
      (other) => absences.includes(other) && !removals.some((removal) => removal.fault === other),
    );
    if (fault === undefined) return undefined;
    const { sessionTimeoutMs } = run.getParametersAt(fault.fromMs);
    const absence =
      fault.command.do === 'deploy'
        ? `During ${fault.text}, each consumer was away for a moment`
        : `${capitalize(fault.text)} ${formatLength(fault)}`;
    return {
      fault,
      cause: `${absence}. Within the session timeout of ${formatExactMs(sessionTimeoutMs)}, an absent member keeps its partitions, and nobody else reads them.`,
      explanation: explainAbsence(sessionTimeoutMs),
      fixes: [!fault.hasEnded && getShorterSession(run, fault.fromMs)],
      advice: 'That wait is the cost of not sharing out the work again at every freeze or restart.',
      expectedDelayMs: Math.min(fault.durationMs, sessionTimeoutMs) + getRecoveryMs(run),
    };
  },
};

export const slowConsumer: StreamsFailure = {
  id: 'slow-consumer',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const fault = run.findFault(['slow', 'slowLink'], { target: 'consumer' });
    if (fault === undefined) return undefined;
    const { command } = fault;
    const effect =
      command.do === 'slow'
        ? `made its records take ${formatFactor(command.factor)} as long`
        : `added ${formatMs(command.byMs)} to each message`;
    return {
      fault,
      cause: `${capitalize(fault.text)} ${effect}. The group assigns partitions by their number, so a slow member keeps its share.`,
      explanation:
        'Each consumer keeps its share of the stream however slow it gets, and no other can help with it. So the slow consumer’s records had to wait.',
      advice: formatProcedure(procedures['replace-slow-consumer']),
      expectedDelayMs: fault.durationMs + run.longestJobMs,
    };
  },
};

export const slowHandler: StreamsFailure = {
  id: 'slow-handler',
  harms: ['longestWaitMs'],
  isGeneral: true,
  detect(run) {
    const parameters = maxBy(run.periods, getRecordMs)!;
    const neededMs = getRecordMs(parameters) + getRoundTripMs(parameters.linkMs);
    if (HEADROOM * neededMs <= parameters.maxWaitMs) return undefined;
    return {
      cause: `Even without a backlog, it takes ${formatMs(neededMs)} to fetch, process and save a record. The longest wait allowed is ${formatExactMs(parameters.maxWaitMs)}.`,
      explanation: `A single record takes ${formatMs(neededMs)} to fetch, process and save. So it takes long even when no other record is ahead of it.`,
      advice: 'More consumers don’t make one record faster. Speed up the handler, or allow a longer wait.',
      expectedDelayMs: neededMs,
    };
  },
};
