import { microsToMs } from '../../../../simulation/kernel/time.ts';
import type { Address, Json } from '../../../../simulation/kernel/types.ts';
import { programProcess, readDuration, type Turn } from '../../../../simulation/programs/programProcess.ts';
import { type PendingCall, ProgramError } from '../../../../simulation/programs/protocol.ts';
import { BROKER, DEPENDENCY, RESULT_STORE } from '../../../shared/model/addresses.ts';
import { TRANSIENT_REASON } from '../../../shared/model/workItem.ts';
import type { Params } from '../../model/parameters.ts';
import type { WorkerFact } from '../../model/protocol/facts.ts';
import type { LeasedJob } from '../../model/protocol/leasedJob.ts';
import { replyTimeoutMs } from '../../model/protocol/timers.ts';
import { toLeasedJobs } from '../../model/protocol/worker.actions.ts';
import {
  type ImageWorker,
  NEW_WORKER,
  prepareAttempt,
  REFUSED_REASON,
  receiptHandle,
  type WorkerSpec,
} from '../../model/protocol/worker.ts';

/* Turns the calls of a learner's worker into the messages and facts of the built-in one. */

/** Later attempts never fail by chance, so that bad luck can't fail a program with a sensible limit. */
const MAX_UNLUCKY_ATTEMPT = 2;

type Delivery = LeasedJob & {
  /** Whether the picture shows it in the worker. No check depends on that. */
  readonly isHeld: boolean;
  readonly isResized?: true;
  readonly isSaved?: true;
  /** The `photos.resize` call that has got its photo, and works on it. */
  readonly workingCall?: number;
};

/** `deliveries` has all since the start, by the receipt that the program sees, because it may use any of them again. */
type Data = ImageWorker & { readonly deliveries: { readonly [receipt: string]: Delivery } };
type WorkerTurn = Turn<Data, Params>;

const STATES: { readonly [call: string]: string } = {
  'photos.resize': 'working.processing',
  'album.save': 'working.storing',
  'queue.delete': 'working.deleting',
  'queue.release': 'working.releasing',
  'queue.deadLetter': 'working.rejecting',
};

const CALL_OF_REQUEST = {
  delete: 'queue.delete',
  release: 'queue.release',
  changeVisibility: 'queue.extend',
  deadLetter: 'queue.deadLetter',
};
const REQUEST_OF_REPLY = { deleted: 'delete', released: 'release', visibilityChanged: 'changeVisibility' } as const;

/** The keys of the broker's replies begin with it. */
const getReceipt = ({ item, messageId, receipt }: LeasedJob): string => `${item.id}.${messageId}.${receipt}`;
const getSubject = (job: LeasedJob | undefined) => job && `job ${job.item.id}`;
const isReceive = ({ name }: PendingCall): boolean => name === 'queue.receive';

/** A job has its `receipt`, and a thumbnail has it as its `source`. */
function readReceipt({ name, args }: PendingCall): string {
  return String((Object(args[0]) as { readonly [key: string]: Json })[name === 'album.save' ? 'source' : 'receipt']);
}

const findJob = ({ deliveries }: Data, call: PendingCall): Delivery | undefined =>
  Object.hasOwn(deliveries, readReceipt(call)) ? deliveries[readReceipt(call)] : undefined;

/** Identifies a call in messages to the stores. */
const getKey = (call: PendingCall): string => `${readReceipt(call)}.${call.id}`;

const send = (turn: WorkerTurn, to: Address, message: WorkerSpec['sends']) => turn.emit({ kind: 'send', to, message });
const note = (turn: WorkerTurn, fact: WorkerFact) => turn.emit({ kind: 'note', fact });

function update(turn: WorkerTurn, job: LeasedJob, change: Partial<Delivery>): void {
  const { deliveries } = turn.data;
  const receipt = getReceipt(job);
  const known = deliveries[receipt] ?? { ...job, isHeld: true };
  turn.data = { ...turn.data, deliveries: { ...deliveries, [receipt]: { ...known, ...change } } };
}

function drop(turn: WorkerTurn, job: Delivery): void {
  update(turn, job, { isHeld: false });
  note(turn, { kind: 'deliveryAbandoned', itemId: job.item.id });
}

function onCall(turn: WorkerTurn, call: PendingCall): void {
  // `settle` polls, because the broker keeps only one poll for each worker.
  if (isReceive(call)) return;
  const { id, name, args, line } = call;
  const { env } = turn;
  const job = findJob(turn.data, call);
  if (name === 'album.save' && !job?.isResized)
    throw new ProgramError('album.save needs the thumbnail that photos.resize returns.', line);
  if (job === undefined) throw new ProgramError(`${name} needs the job that queue.receive returns.`, line);
  const itemId = job.item.id;
  const handle = receiptHandle(job, `.${id}`);
  turn.startTimer(id, replyTimeoutMs('linkMs', env));
  switch (name) {
    case 'photos.resize': {
      const attempt = job.attempt + 1;
      update(turn, job, { ...prepareAttempt(job, attempt, env), isHeld: true });
      note(turn, { kind: 'workStarted', itemId, attempt, receiveCount: job.receiveCount });
      return send(turn, DEPENDENCY, { kind: 'call', key: getKey(call), itemId, attempt });
    }
    case 'album.save': {
      const once = args[1] === undefined || args[1] === null ? {} : { idempotencyKey: JSON.stringify(args[1]) };
      return send(turn, RESULT_STORE, { kind: 'store', key: getKey(call), itemId, ...once });
    }
    case 'queue.delete':
      return send(turn, BROKER, { kind: 'delete', ...handle, why: job.isSaved ? 'done' : 'beforeWork' });
    case 'queue.release':
      return send(turn, BROKER, { kind: 'release', ...handle, delayMs: readDuration(call, 1, 0), reason: 'released' });
    case 'queue.extend': {
      const timeoutMs = readDuration(call, 1, env.parameters.visibilityTimeoutMs);
      return send(turn, BROKER, { kind: 'changeVisibility', ...handle, timeoutMs, beat: id });
    }
    case 'queue.deadLetter': {
      // The broker answers only to refuse, so the call succeeds after a round trip without a refusal.
      turn.startTimer(id, 2 * (env.parameters.linkMs + env.parameters.linkJitterMs) + 1);
      const reason = String(args[1] || 'no reason was given');
      return send(turn, BROKER, { kind: 'deadLetter', ...handle, reason, attempt: job.attempt });
    }
    default:
      throw new ProgramError(`There is no ${name}.`, line);
  }
}

function noteFailure(turn: WorkerTurn, { item, attempt }: Delivery, reason: string): void {
  note(turn, { kind: 'workFailed', itemId: item.id, attempt, reason, decision: 'abandon' });
}

function onTimer(turn: WorkerTurn, call: PendingCall): void {
  const job = findJob(turn.data, call);
  if (job === undefined) turn.data = { ...turn.data, isAsking: false };
  else if (call.name === 'queue.deadLetter') {
    drop(turn, job);
    turn.resolve(call.id);
  } else if (job.workingCall !== call.id) turn.reject(call.id, 'Timeout', 'there was no answer');
  else if (
    job.fatedReason === undefined ||
    (job.fatedReason === TRANSIENT_REASON && job.attempt > MAX_UNLUCKY_ATTEMPT)
  ) {
    update(turn, job, { isResized: true });
    turn.resolve(call.id, { source: getReceipt(job) });
  } else {
    noteFailure(turn, job, job.fatedReason);
    turn.reject(call.id, 'ResizeFailed', 'the photo could not be resized');
  }
}

function onPollReply(turn: WorkerTurn, message: Extract<WorkerSpec['receives'], { requestId: number }>): void {
  const call = message.requestId === turn.data.requestId && turn.data.isAsking && turn.pending.find(isReceive);
  if (call) turn.data = { ...turn.data, isAsking: false };
  if (message.kind === 'nothing') return;
  if (!call) return note(turn, { kind: 'deliveryIgnored', itemId: message.item.id });
  const job = toLeasedJobs(message, turn.env)[0]!;
  update(turn, job, { attempt: job.attempt - 1 });
  turn.resolve(
    call.id,
    { id: job.item.id, deliveryCount: job.receiveCount, receipt: getReceipt(job) },
    getSubject(job),
  );
}

function isReplyTo(call: PendingCall, message: Exclude<WorkerSpec['receives'], { requestId: number }>): boolean {
  if ('about' in message) return message.about === getKey(call);
  const isRefusal = message.kind === 'refused';
  const key = isRefusal ? `${message.itemId}.${message.messageId}.${message.receipt}` : message.key;
  const request = isRefusal ? message.operation : REQUEST_OF_REPLY[message.kind];
  return call.name === CALL_OF_REQUEST[request] && `${key}.`.startsWith(`${readReceipt(call)}.`);
}

function onMessage(turn: WorkerTurn, message: WorkerSpec['receives']): void {
  if ('requestId' in message) return onPollReply(turn, message);
  const call = turn.pending.find((pending) => isReplyTo(pending, message));
  if (call === undefined) return;
  const job = findJob(turn.data, call)!;
  switch (message.kind) {
    case 'callDone':
      update(turn, job, { workingCall: call.id });
      return turn.startTimer(call.id, microsToMs(job.workMicros), true);
    case 'callRefused':
      noteFailure(turn, job, REFUSED_REASON);
      return turn.reject(call.id, 'Unavailable', 'the photo store is down');
    case 'refused':
      return turn.reject(call.id, 'ReceiptExpired', 'this worker no longer holds the job');
    case 'stored':
      update(turn, job, { isSaved: true });
      note(turn, { kind: 'workFinished', itemId: job.item.id, attempt: job.attempt });
      break;
    case 'deleted':
    case 'released':
      if (job.isSaved || message.kind === 'released') drop(turn, job);
  }
  turn.resolve(call.id);
}

function poll(turn: WorkerTurn, { id }: PendingCall): void {
  const requestId = turn.data.requestId + 1;
  const waitMs = turn.env.parameters.longPollMs;
  turn.data = { ...turn.data, requestId, isAsking: true };
  send(turn, BROKER, { kind: 'receive', requestId, waitMs });
  turn.startTimer(id, waitMs + replyTimeoutMs('linkMs', turn.env));
}

const getHeld = ({ deliveries }: Data): readonly Delivery[] => Object.values(deliveries).filter((job) => job.isHeld);

/** A program's variables can't be seen. So a job counts as dropped once the program asks for another, and no call is about it. */
function settle(turn: WorkerTurn): string {
  const { pending } = turn;
  const receive = pending.find(isReceive);
  if (receive !== undefined) {
    if (!turn.data.isAsking) poll(turn, receive);
    for (const job of getHeld(turn.data))
      if (!pending.some(({ subject }) => subject === getSubject(job))) drop(turn, job);
  }
  const held = getHeld(turn.data);
  const shown = pending.find(({ name }) => name in STATES);
  const holding = (shown && findJob(turn.data, shown)) ?? held[0];
  turn.data = { ...turn.data, holding, fetched: held.filter((job) => job !== holding) };
  if (shown !== undefined) return STATES[shown.name]!;
  return holding !== undefined ? 'working.sleeping' : receive !== undefined ? 'asking' : 'sleeping';
}

export const workerDriver = programProcess<Data, Params>({
  restartsOnlyOnFailure: true,
  boot: (env) => ({ ...NEW_WORKER, requestId: env.elapsedMicros, deliveries: {} }),
  getSubject(call, data) {
    const held = getHeld(data);
    return getSubject(findJob(data, call) ?? (held.length === 1 && !isReceive(call) ? held[0] : undefined));
  },
  onCall,
  onTimer,
  onEvent(turn, event) {
    if (event.type === 'message') onMessage(turn, event.message as WorkerSpec['receives']);
  },
  settle,
});
