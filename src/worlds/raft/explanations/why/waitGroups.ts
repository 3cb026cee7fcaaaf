import { formatMs } from '#common/format/duration.ts';
import { findArrival } from '#engine/narration/impediments.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite } from '#engine/narration/runHistory.ts';
import {
  type Backlog,
  findStoppedWait,
  findUnreachableWait,
  groupWaits,
  IN_PROGRESS,
  inState,
  LOST_MESSAGE,
  type Mechanism,
  type MeterQuestion,
  type Wait,
  waitsFor,
} from '#engine/narration/waits.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Band } from '#engine/simulation/metrics/metric.ts';
import { findStoppedWorker, toBusyWorker } from '../../../common/explanations/jobWaits.ts';
import {
  type ClientOperation,
  findSlowestOperation,
  type RecentOperations,
  recentOperations,
} from '../../model/metrics/operations.ts';
import { isFollowed, listLeaders } from '../../model/protocol/clusterStatus.ts';
import type { Requester } from '../../model/protocol/requester.ts';
import type { RaftHistory, RaftTraceEntry } from '../../model/types.ts';
import { findGapAt } from './gaps.ts';
import { explainNoLeader } from './noLeader.ts';
import { explainReply } from './requests.ts';

type Sent = RaftTraceEntry<'messageSent'>;

/** The queue's jobs for the meters that count those, and otherwise the clients' requests. */
export function getBacklog(run: RaftHistory, { metricId }: MeterQuestion): Backlog {
  const jobs = { noun: 'queued job', waits: listJobWaits(run) };
  if (metricId === 'jobsOpen' || (metricId === 'jobsDone' && jobs.waits.length > 0)) return jobs;
  const noun = 'unanswered request';
  if (metricId === 'readLatencyLastMs') return { noun, waits: [], explain: () => explainLastRead(run) };
  const { end } = run.recorded;
  const [, onlyClient] = metricId?.split(':') ?? [];
  const waits = getProcesses(end, 'client')
    .filter(({ address }) => address === (onlyClient ?? address))
    .flatMap(({ address, data }) => data?.asker.open.map((request) => getRequestWait(address, request, run)) ?? []);
  const slowest = findSlowestOperation(run.recorded.fold<RecentOperations>(recentOperations.id), end.nowMicros);
  if (metricId !== 'clientWaitMs' || slowest === undefined) return { noun, waits };
  // The meter may show a request that has just ended, of which the open ones say nothing.
  return { noun, waits: slowest.request.end ? [] : waits, explain: () => explainRequest(slowest.request, run) };
}

function findLeaderWait(run: RaftHistory): Wait | undefined {
  const { nowMicros } = run.recorded.end;
  if (findGapAt(nowMicros, run) === undefined) return undefined;
  return waitsFor('leader', 'a leader with a quorum', () => explainNoLeader(run, nowMicros)?.sentences ?? []);
}

function getRequestWait(sender: Address, { number, to, isPausing }: Requester['open'][number], run: RaftHistory): Wait {
  const { end } = run.recorded;
  const stopped = findStoppedWait(sender, run) ?? findLeaderWait(run);
  if (stopped) return stopped;
  if (isPausing) return waitsFor('retry', 'a retry’s backoff');
  const unreachable = findUnreachableWait(sender, to, run);
  if (unreachable) return unreachable;
  const sent = listAttempts(sender, number, run).at(-1);
  const reply = sent && findReply(sent, number, run);
  const arrival = sent && findArrival(reply ?? sent, run);
  if (arrival?.kind === 'messageDropped') return LOST_MESSAGE;
  if (reply || arrival === undefined || !listLeaders(end).includes(to)) return IN_PROGRESS;
  return waitsFor('quorum', isFollowed(end, to) ? 'a quorum’s confirmation' : `${run.name(to)} (no quorum)`);
}

const listAttempts = (sender: Address, number: number, run: RaftHistory): readonly Sent[] =>
  run.all(
    'messageSent',
    ({ address, data: { message } }) => address === sender && message.kind === 'request' && message.number === number,
  );

const findReply = (sent: Sent, number: number, run: RaftHistory): Sent | undefined =>
  run.first('messageSent', ({ id, address, data: { to, message } }) => {
    const isBack = id > sent.id && address === sent.data.to && to === sent.address;
    return isBack && message.kind === 'reply' && message.number === number;
  });

/** Where the time of one request went: into a time without a leader, into failed attempts, or into its round trips. */
function explainRequest(request: ClientOperation, run: RaftHistory): ReturnType<Mechanism> {
  const { client, number, invokedMicros, end } = request;
  const endMicros = end?.atMicros ?? run.recorded.end.nowMicros;
  const getOverlapMicros = ({ fromMicros, toMicros = endMicros }: Band) =>
    Math.min(toMicros, endMicros) - Math.max(fromMicros, invokedMicros);
  const gaps = run.recorded.bands.filter((band) => band.kind === 'nobody' && getOverlapMicros(band) > 0);
  const longGap = gaps.find((gap) => 2 * getOverlapMicros(gap) > endMicros - invokedMicros);
  if (longGap) return explainNoLeader(run, longGap.fromMicros)?.sentences ?? [];
  const leaderless = gaps[0] && describeShortGap(gaps[0], run);
  const attempts = listAttempts(client, number, run);
  const failed = end === undefined || end.kind === 'ok' ? attempts.slice(0, -1) : attempts;
  // The answer to the first attempt may arrive after a retry.
  const roundTrip = end?.kind === 'ok' ? describeRoundTrip(attempts[0]!, request, run) : undefined;
  if (roundTrip !== undefined || failed.length === 0) return [leaderless, roundTrip];
  const fates = failed.map((sent, index) =>
    describeFate(sent, number, attempts[index + 1]?.atMicros ?? endMicros, run),
  );
  const count = (fate: string) => fates.filter((other) => other === fate).length;
  const fate = fates.toSorted((a, b) => count(b) - count(a))[0]!;
  const subject = `${count(fate) === 1 ? 'An attempt' : 'Several attempts'} by ${run.name(client)}`;
  return [`${subject} ${fate}${attempts.length > 1 ? ', so the client had to retry' : ''}.`, leaderless];
}

/** A time without a leader that made up only part of a wait, and what began it. */
function describeShortGap({ fromMicros }: Band, run: RaftHistory) {
  const cause = explainNoLeader(run, fromMicros)?.sentences.find((sentence) => sentence !== undefined);
  return joinSentences(cause, cite('For part of the wait, no leader had a quorum.'));
}

function describeFate(sent: Sent, number: number, untilMicros: number, run: RaftHistory): string {
  const reply = findReply(sent, number, run);
  const [there, back] = [sent, reply].map((message) => message && findArrival(message, run));
  if (there?.kind === 'messageDropped') {
    if (there.data.reason === 'recipientDown') return 'went to a crashed server';
    return ['lost', 'byHand'].includes(there.data.reason) ? 'got lost' : 'hit a broken link';
  }
  if (back === undefined || back.atMicros > untilMicros) return 'got no answer in time';
  return back.kind === 'messageDropped' ? 'lost the reply' : 'got turned away';
}

/** Undefined unless the reply to this attempt ended the request. */
function describeRoundTrip(sent: Sent, { number, end }: ClientOperation, run: RaftHistory): string | undefined {
  const [arrival, reply] = [findArrival(sent, run), findReply(sent, number, run)];
  if (arrival?.kind !== 'messageDelivered' || reply === undefined) return undefined;
  if (findArrival(reply, run)?.atMicros !== end!.atMicros) return undefined;
  const heldMs = (reply.atMicros - arrival.atMicros) / 1_000;
  const travelMs = (end!.atMicros - sent.atMicros) / 1_000 - heldMs;
  const trip = `The round trip to ${run.name(reply.address)} took ${formatMs(travelMs)}`;
  return heldMs === 0 ? `${trip}.` : `${trip}, and the quorum took another ${formatMs(heldMs)}.`;
}

function explainLastRead(run: RaftHistory): ReturnType<Mechanism> {
  const isRead = ({ address, data }: RaftTraceEntry<'operationReturned'>) =>
    run.last('operationInvoked', (entry) => entry.address === address && entry.data.number === data.number)?.data
      .operation.op === 'read';
  const read = run.last('operationReturned', (entry) => entry.data.status === 'ok' && isRead(entry));
  return (read && explainReply(read, run)?.sentences) ?? [];
}

/** According to the server that has applied the most entries. */
function listJobWaits(run: RaftHistory): readonly Wait[] {
  const { end } = run.recorded;
  const [furthest] = getProcesses(end, 'server')
    .flatMap(({ data }) => data ?? [])
    .sort((a, b) => b.lastApplied - a.lastApplied);
  if (furthest === undefined) return [];
  const { waiting, inFlight } = furthest.machine.queue;
  const workers = getProcesses(end, 'worker');
  const states = workers.map(({ address, data }) => {
    const request = data?.asker.open[0];
    const wait = request && getRequestWait(address, request, run);
    const normal = data?.held ? toBusyWorker(address, run) : inState('inProgress', 'between two jobs');
    return findStoppedWorker(address, run) ?? (wait && wait !== IN_PROGRESS ? wait : normal);
  });
  const leader = findLeaderWait(run);
  const [holdUp] = groupWaits(states.filter(({ reason }) => reason !== 'inProgress'));
  const freeWorker = waitsFor('freeWorker', 'a free worker', () => [
    holdUp === undefined
      ? 'A worker waits for the cluster twice per job: to take it and to report it.'
      : holdUp.count === states.length
        ? `Every worker ${holdUp.singular}.`
        : `At least one worker ${holdUp.singular}.`,
  ]);
  const held = [...inFlight.values()].map(({ holder, receipt }) => {
    const worker = workers.find(({ address, status }) => address === holder && status === 'up');
    const isOnItsWay = end.inFlight().some(({ to }) => to === holder);
    const isActive = worker !== undefined && (worker.data?.held?.receipt === receipt || isOnItsWay);
    return isActive ? IN_PROGRESS : inState('visibilityTimeout', 'hidden by the visibility timeout');
  });
  return [...held, ...waiting.toArray().map(() => freeWorker)].map((wait) => leader ?? wait);
}
