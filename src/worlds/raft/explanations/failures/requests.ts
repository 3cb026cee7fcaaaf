import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatShare } from '#common/format/format.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { HEADROOM, timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { log, power } from '#engine/simulation/kernel/mathematics.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { Params } from '../../model/parameters.ts';
import { getLargerWindow } from './catchUps.ts';
import { getPeriodAt, getQuorumLosses } from './connectivity.ts';
import { AVAILABILITY_HARMS, describeFate, RESULT_HARMS, WAIT_HARMS } from './harmGroups.ts';
import { getEndedTenures, getLeaderAt, getTenures } from './leadership.ts';
import { procedures } from './procedures.ts';
import { getFailoverMs, getRequestMs, getRoundTripMs, getWorstMs } from './timing.ts';
import type { RaftEvidence, RaftFailure } from './types.ts';

/* Failures between the clients and a cluster that has a leader. */

/** A delay that hits fewer requests than this doesn't show in the 95th percentile. */
const RARE_SHARE = 0.05;

export const retryDuplicates: RaftFailure = {
  id: 'retry-duplicates',
  harms: RESULT_HARMS,
  detect(run) {
    const isUnprotected = ({ delivery, replicatesSessions }: Params) =>
      delivery === 'atLeastOnce' || (delivery === 'exactlyOnce' && !replicatesSessions);
    const retry = run.first('operationRetried', (entry) => isUnprotected(run.getParametersAt(getEntryMs(entry))));
    const duplicated = run.periods.find(
      (parameters) => parameters.messageDuplicationProbability > 0 && parameters.delivery !== 'exactlyOnce',
    );
    const parameters = retry ? run.getParametersAt(getEntryMs(retry)) : duplicated;
    if (parameters === undefined) return undefined;
    const { delivery, clientTimeoutMs } = parameters;
    const sources = [
      ...(retry
        ? [`Clients retry after ${formatExactMs(clientTimeoutMs)} without an answer, or when the leader changes.`]
        : []),
      ...(duplicated ? [`${formatShare(duplicated.messageDuplicationProbability)} of the messages arrive twice.`] : []),
    ];
    const gap =
      delivery === 'exactlyOnce'
        ? '“Replicate client sessions” is off, so a new leader can’t tell'
        : `“Retries” is “${delivery === 'atLeastOnce' ? 'At-least-once' : 'At-most-once'}”, so requests carry no idempotency key, and the cluster can’t tell`;
    return {
      cause: `${sources.join(' ')} ${gap} a repeated request from a new one.`,
      explanation: `${retry ? 'A client that gets no answer can’t know whether its request arrived, so it sends it again.' : 'The network can deliver a request twice.'} The servers couldn’t tell a repeat from a new request, so they carried out both.`,
      fixes: [
        { id: 'idempotency-key', changes: { delivery: 'exactlyOnce', replicatesSessions: true } },
        run.metric('jobsDoneTwice') > 0 && { id: 'deduplicate', changes: { idempotencyKeys: true } },
      ],
    };
  },
};

export const clientTimeoutTooShort: RaftFailure = {
  id: 'client-timeout-too-short',
  harms: ['operationsUnknown', ...WAIT_HARMS],
  detect(run, harmId) {
    const timedOut = [...run.all('operationRetried'), ...run.all('operationUnknown')].filter((entry) => {
      const atMs = getEntryMs(entry);
      const parameters = run.getParametersAt(atMs);
      return parameters.clientTimeoutMs < getRequestMs(parameters) && getLeaderAt(run, atMs) !== undefined;
    });
    // A client needs up to one try for each server to find the leader.
    if (timedOut.length <= run.parameters.servers) return undefined;
    const parameters = run.getParametersAt(getEntryMs(timedOut[0]!));
    const requestMs = getRequestMs(parameters);
    return {
      cause: `A write takes two round trips and the disks’ time: up to ${formatMs(requestMs)}. The client timeout is ${formatExactMs(parameters.clientTimeoutMs)}, so clients stop waiting for requests that the cluster is still committing.`,
      explanation: `A client waits only ${formatExactMs(parameters.clientTimeoutMs)} for an answer, but the servers can need ${formatMs(requestMs)} to agree on a write. So clients ${harmId === 'operationsUnknown' ? 'gave up on' : 'lost time starting over with'} requests that were still under way.`,
      fixes: [{ id: 'longer-client-timeout', changes: { clientTimeoutMs: timeoutFor(requestMs) } }],
    };
  },
};

export const replicationWindow: RaftFailure = {
  id: 'replication-window',
  harms: [...WAIT_HARMS, 'operationsUnknown'],
  detect(run, harmId) {
    const getWindow = (period: Params) => period.maxEntriesPerAppend * period.maxInFlightAppends;
    const getDemand = (period: Params) => period.clients * period.operationsOpenMost + period.workers;
    const parameters = run.periods.find((period) => getDemand(period) > HEADROOM * getWindow(period));
    if (parameters === undefined) return undefined;
    const commitMs = run.metric('commitLatencyP95Ms');
    if (commitMs <= getRequestMs(parameters)) return undefined;
    const { maxEntriesPerAppend, maxInFlightAppends } = parameters;
    return {
      cause: `Up to ${getDemand(parameters)} requests are in flight at a time, but the leader sends each follower only ${formatCounted(maxInFlightAppends, 'message')} of ${formatCounted(maxEntriesPerAppend, 'entry', 'entries')} per round trip. The slowest commits took ${formatMs(commitMs)}.`,
      explanation: `The leader copies only so many writes at a time to the other servers, and then waits for their answer. More than that came in, so requests ${describeFate(harmId)}.`,
      fixes: [getLargerWindow(parameters)],
    };
  },
};

export const readsWaitForCommit: RaftFailure = {
  id: 'reads-wait-for-commit',
  harms: [...WAIT_HARMS, 'operationsUnknown'],
  detect(run, harmId) {
    const tenure = getTenures(run).find(({ leader, term, fromMs, toMs }) => {
      const parameters = run.getParametersAt(fromMs);
      if (parameters.noOpAtTermStart || !['readIndex', 'lease'].includes(parameters.readMode)) return false;
      const append = run.first('entryAppended', ({ address, data }) => address === leader && data.term === term);
      const untilMs = Math.min(toMs, append ? getEntryMs(append) : run.endMs) - getRequestMs(parameters);
      return findReadOpenDuring(run, fromMs, untilMs) !== undefined;
    });
    if (tenure === undefined) return undefined;
    return {
      cause: `A new leader answers no read until it has committed an entry of its own term. “No-op entry at the start of a term” is off, so in term ${tenure.term} reads waited for somebody to write.`,
      explanation: `A new leader can’t be sure that its data is up to date until it has saved a write of its own. Nobody wrote anything for a while, so reads ${describeFate(harmId)}.`,
      fixes: [{ id: 'no-op-entry', changes: { noOpAtTermStart: true } }],
    };
  },
};

const findReadOpenDuring = (run: RaftEvidence, fromMs: number, toMs: number) =>
  fromMs >= toMs
    ? undefined
    : run.first('operationInvoked', (read) => {
        if (read.data.operation.op !== 'read' || getEntryMs(read) > toMs) return false;
        const end = run.first(
          ['operationReturned', 'operationUnknown'],
          ({ id, address, data }) => id > read.id && address === read.address && data.number === read.data.number,
        );
        return end === undefined || getEntryMs(end) > fromMs;
      });

/** The fault that kept a client from the leader, and that client. */
function findCutOffClient(run: RaftEvidence) {
  const clients = [...new Set(run.all('operationInvoked').map(({ address }) => address))].filter((address) =>
    address.startsWith('client'),
  );
  for (const fault of run.findFaults(['partition', 'cut', 'pause'])) {
    const midMs = (fault.fromMs + fault.toMs) / 2;
    const leader = getLeaderAt(run, midMs) ?? getLeaderAt(run, fault.toMs);
    const client = clients.find((address) =>
      fault.command.do === 'pause'
        ? fault.addresses.includes(address)
        : leader !== undefined && !areConnected(getPeriodAt(run, midMs).rules, address, leader),
    );
    if (client !== undefined) return { fault, client };
  }
  return undefined;
}

export const noRetry: RaftFailure = {
  id: 'no-retry',
  harms: ['operationsUnknown'],
  isGeneral: true,
  detect(run) {
    const unknowns = run.all('operationUnknown', ({ id }) => run.setting('delivery', id) === 'atMostOnce');
    const [unknown] = unknowns;
    // Against a cluster that never commits, retries only turn failed requests into endless ones.
    if (unknown === undefined || run.metric('commits') === 0) return undefined;
    // The same goes for a client that stays cut off.
    const cutOff = findCutOffClient(run);
    const cutOffCount = unknowns.filter(
      (entry) => entry.address === cutOff?.client && getEntryMs(entry) >= cutOff.fault.fromMs,
    ).length;
    if (cutOff?.fault.hasEnded === false && 2 * cutOffCount > unknowns.length) return undefined;
    // And for servers that stay without a majority.
    const quorumLoss = getQuorumLosses(run).find(({ toMs }) => toMs === run.endMs);
    const quorumlessCount = unknowns.filter((entry) => getEntryMs(entry) >= (quorumLoss?.fromMs ?? Infinity)).length;
    if (2 * quorumlessCount > unknowns.length) return undefined;
    const leaderless = unknowns.filter((entry) => getLeaderAt(run, getEntryMs(entry)) === undefined);
    return {
      cause: `“Retries” is “At-most-once”, so a client gives up after ${formatMs(run.setting('clientTimeoutMs', unknown.id))} without an answer, or when its leader steps down. It can’t know whether the request was applied.`,
      explanation: `${2 * leaderless.length > unknowns.length ? 'While the servers had no leader, nobody could confirm a request.' : 'Some requests got no answer in time, perhaps after they had been carried out.'} Sending a request again might run it twice, so the clients here try only once and then give up.`,
      fixes: [
        {
          id: 'idempotency-key',
          changes: { delivery: 'exactlyOnce', replicatesSessions: true },
          trades: AVAILABILITY_HARMS,
        },
      ],
      advice: 'Let the client try another server, with an id on each request so that a repeat is ignored.',
    };
  },
};

export const clientCutOff: RaftFailure = {
  id: 'client-cut-off',
  harms: [...WAIT_HARMS, 'operationsUnknown'],
  isGeneral: true,
  detect(run, harmId) {
    const cutOff = findCutOffClient(run);
    if (cutOff === undefined) return undefined;
    const { fault, client } = cutOff;
    const { readMode } = run.getParametersAt(fault.toMs);
    const isFrozen = fault.command.do === 'pause';
    const reads = run.first(
      'operationInvoked',
      ({ address, data }) => address === client && data.operation.op === 'read',
    );
    return {
      cause: `After ${fault.text}, ${run.name(client)} was out of touch with the leader for up to ${formatMs(fault.durationMs)}.`,
      explanation: isFrozen
        ? `${run.capitalisedName(client)} was frozen, so it couldn’t send anything or read an answer. Its requests ${describeFate(harmId)}.`
        : `Only a leader with a majority of the servers behind it can confirm a ${readMode === 'stale' ? 'write' : 'request'}. ${run.capitalisedName(client)} couldn’t reach that leader, so its requests ${describeFate(harmId)}.`,
      fault,
      advice: `No setting helps with writes, because they all need the leader. ${reads && !isFrozen && readMode !== 'stale' ? 'Any server could answer the reads (“stale reads”), if an old value is good enough.' : 'Give the client a time limit, and decide what it does without the servers.'}`,
      expectedDelayMs: fault.durationMs + getWorstMs(run, (period) => getFailoverMs(period) + period.clientTimeoutMs),
    };
  },
};

export const lostMessage: RaftFailure = {
  id: 'lost-message',
  harms: [...WAIT_HARMS, 'jobsOpen'],
  isGeneral: true,
  detect(run, harmId) {
    // Only the workers' messages hold up a job that is in the queue.
    const isBacklog = harmId === 'jobsOpen';
    const lost = run
      .all(
        'messageDropped',
        ({ data }) => ['lost', 'byHand'].includes(data.reason) && ['request', 'reply'].includes(data.message.kind),
      )
      .filter(({ address, data }) => !isBacklog || [data.from, address].some((end) => end.startsWith('worker')));
    if (lost[0] === undefined || run.first('operationRetried') === undefined) return undefined;
    const parameters = run.getParametersAt(getEntryMs(lost[0]));
    const { clientTimeoutMs, messageLossProbability } = parameters;
    if (isBacklog && lost.length * clientTimeoutMs < RARE_SHARE * run.endMs) return undefined;
    // After a timeout, a client asks a follower first. So a retry takes four messages.
    const failedShare = Math.min(1 - RARE_SHARE, 1 - power(1 - messageLossProbability, 4));
    const tries = failedShare === 0 ? lost.length : Math.ceil(log(RARE_SHARE) / log(failedShare));
    return {
      cause: `The network lost ${formatCounted(lost.length, 'request or reply', 'requests or replies')}. A ${isBacklog ? 'worker' : 'client'} notices that only when its timeout of ${formatExactMs(clientTimeoutMs)} runs out, and then retries.`,
      explanation: `Nothing tells a ${isBacklog ? 'worker' : 'client'} that its request or the answer got lost. It waits ${formatExactMs(clientTimeoutMs)} before it tries again, so ${isBacklog ? 'it got less done, and jobs piled up' : 'each such loss made a request that much slower'}.`,
      advice: 'Trying again is right, and the delay is its cost. If messages get lost often, repair the network.',
      expectedDelayMs: tries * (clientTimeoutMs + getRequestMs(parameters)),
    };
  },
};

export const quorumLatency: RaftFailure = {
  id: 'quorum-latency',
  harms: WAIT_HARMS,
  isGeneral: true,
  detect(run) {
    const fault = run.findFault('slowLink');
    const roundTripMs = getWorstMs(run, getRoundTripMs) + 2 * (fault?.command.byMs ?? 0);
    const isSpread = run.periods.some(({ geography }) => geography === 'threeContinents');
    if (!fault && !isSpread && roundTripMs <= getRoundTripMs(run.parameters)) return undefined;
    const reason = fault ? `After ${fault.text}, a` : isSpread ? 'The servers are on three continents, so a' : 'A';
    // One round trip to be turned away, one for the handover, and one for the vote.
    const extraTrips = getEndedTenures(run).length > 0 ? 3 : 0;
    const change =
      extraTrips > 0 ? ' During a change of leader, it also waits for the election, and is redirected.' : '';
    return {
      cause: `${reason} round trip takes up to ${formatMs(roundTripMs)}. A write needs one from the client to the leader, and one from the leader to a majority.${change}`,
      explanation:
        'A write travels from the client to the leader, on to a majority of the servers, and all the way back. On a slow network, those trips add up to a long wait.',
      fault,
      advice: formatProcedure(procedures['keep-close']),
      expectedDelayMs: (2 + extraTrips) * roundTripMs,
    };
  },
};
