import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Env, WorldView } from '#engine/simulation/kernel/types.ts';
import { programProcess, readDuration, type Turn } from '#engine/simulation/programs/programProcess.ts';
import { type PendingCall, ProgramError } from '#engine/simulation/programs/protocol.ts';
import { BROKER, DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
import { TRANSIENT_REASON } from '../../../common/model/workItem.ts';
import { readField, update } from '../../../common/programs/programCalls.ts';
import type { Params } from '../../model/parameters.ts';
import type { WorkerFact } from '../../model/protocol/facts.ts';
import type { LeasedJob } from '../../model/protocol/leasedJob.ts';
import { replyTimeoutMs } from '../../model/protocol/timers.ts';
import { toLeasedJobs } from '../../model/protocol/worker.actions.ts';
import {
  type ImageWorker,
  NEW_WORKER,
  NO_ANSWER_REASON,
  prepareAttempt,
  REFUSED_REASON,
  receiptHandle,
  type WorkerSpec,
} from '../../model/protocol/worker.ts';
import type { WorkQueue } from '../../model/types.ts';

/* Turns the calls of a learner's worker into the messages and facts of the built-in one. */

/** Later attempts have no transient failures, so that bad luck can't fail a program with a sensible limit. */
const MAX_UNLUCKY_ATTEMPT = 2;

type Delivery = LeasedJob & {
  /** Whether the program still has it, as far as its calls show. No grade depends on that. */
  readonly isHeld: boolean;
  /** A call about it has failed since its latest resize began. */
  readonly hasFailed?: boolean;
  readonly isResized?: true;
  readonly isSaved?: true;
  readonly isDeleted?: true;
};

/** One call of `photos.resize`. It fetches the photo from the photo store, and then works on it. */
type Resize = Pick<LeasedJob, 'attempt' | 'workMicros' | 'fatedReason'> & { readonly hasPhoto: boolean };

type Data = ImageWorker & {
  /** All since the start, by the receipt that the program sees, because it may use any of them again. */
  readonly deliveries: { readonly [receipt: string]: Delivery };
  /** The pending ones, by the call's id. */
  readonly resizes: { readonly [callId: number]: Resize };
};

type WorkerTurn = Turn<Data, Params>;
type PollReply = Extract<WorkerSpec['receives'], { requestId: number }>;
type CallReply = Exclude<WorkerSpec['receives'], PollReply>;

const send = (turn: WorkerTurn, to: Address, message: WorkerSpec['sends']) => turn.emit({ kind: 'send', to, message });
const note = (turn: WorkerTurn, fact: WorkerFact) => turn.emit({ kind: 'note', fact });
const isReceive = ({ name }: PendingCall): boolean => name === 'queue.receive';

// ————— deliveries —————

/** The keys of the broker's replies begin with it. */
const getReceipt = ({ item, messageId, receipt }: LeasedJob): string => `${item.id}.${messageId}.${receipt}`;
const getSubject = ({ item }: LeasedJob): string => `job ${item.id}`;
const listHeld = ({ deliveries }: Data): readonly Delivery[] => Object.values(deliveries).filter((job) => job.isHeld);

/** A job has its `receipt`, and a thumbnail has it as its `source`. */
function readReceipt(call: PendingCall): string {
  const receipt = readField(call, 0, call.name === 'album.save' ? 'source' : 'receipt');
  return typeof receipt === 'string' ? receipt : '';
}

/** Identifies a call in messages to the stores. */
const getKey = (call: PendingCall): string => `${readReceipt(call)}.${call.id}`;

function findJob({ deliveries }: Data, call: PendingCall): Delivery | undefined {
  const receipt = readReceipt(call);
  return Object.hasOwn(deliveries, receipt) ? deliveries[receipt] : undefined;
}

function readJob(data: Data, call: PendingCall): Delivery {
  const job = findJob(data, call);
  const isSave = call.name === 'album.save';
  if (job !== undefined && (job.isResized || !isSave)) return job;
  const expected = isSave ? 'the thumbnail that photos.resize returns' : 'the job that queue.receive returns';
  throw new ProgramError(`${call.name} needs ${expected}, not ${JSON.stringify(call.args[0])}.`, call.line);
}

function updateJob(turn: WorkerTurn, job: LeasedJob, change: Partial<Delivery>): void {
  const { deliveries } = turn.data;
  const receipt = getReceipt(job);
  const known = deliveries[receipt] ?? { ...job, isHeld: true };
  update(turn, { deliveries: { ...deliveries, [receipt]: { ...known, ...change } } });
}

function drop(turn: WorkerTurn, job: Delivery): void {
  updateJob(turn, job, { isHeld: false });
  note(turn, { kind: 'deliveryAbandoned', itemId: job.item.id });
}

function reject(turn: WorkerTurn, call: PendingCall, name: string, message: string): void {
  updateJob(turn, readJob(turn.data, call), { hasFailed: true });
  turn.reject(call.id, name, message);
}

// ————— receiving —————

function poll(turn: WorkerTurn, { id }: PendingCall): void {
  const requestId = turn.data.requestId + 1;
  const waitMs = turn.env.parameters.longPollMs;
  update(turn, { requestId, isAsking: true });
  send(turn, BROKER, { kind: 'receive', requestId, waitMs });
  turn.startTimer(id, waitMs + replyTimeoutMs('linkMs', turn.env));
}

function onPollReply(turn: WorkerTurn, message: PollReply): void {
  const isAwaited = turn.data.isAsking && message.requestId === turn.data.requestId;
  const call = isAwaited ? turn.pending.find(isReceive) : undefined;
  if (call !== undefined) update(turn, { isAsking: false });
  if (message.kind === 'nothing') {
    // Only a new job can wake the program, and none comes, so it won't get to the jobs that it has buffered.
    if (turn.pending.every(isReceive)) for (const job of listHeld(turn.data)) drop(turn, job);
    return;
  }
  if (call === undefined) return note(turn, { kind: 'deliveryIgnored', itemId: message.item.id });
  const job = toLeasedJobs(message, turn.env)[0]!;
  // An attempt begins with `photos.resize`, not with the delivery.
  updateJob(turn, job, { attempt: job.attempt - 1 });
  const value = { id: job.item.id, deliveryCount: job.receiveCount, receipt: getReceipt(job) };
  turn.resolve(call.id, value, getSubject(job));
}

// ————— resizing —————

function setResize(turn: WorkerTurn, { id }: PendingCall, resize: Resize): void {
  update(turn, { resizes: { ...turn.data.resizes, [id]: resize } });
}

function planResize(job: Delivery, attempt: number, env: Env<Params>): Resize {
  const { workMicros, fatedReason } = prepareAttempt(job, attempt, env);
  if (fatedReason === TRANSIENT_REASON && attempt > MAX_UNLUCKY_ATTEMPT)
    return { attempt, workMicros: msToMicros(env.parameters.processingMs), fatedReason: undefined, hasPhoto: false };
  return { attempt, workMicros, fatedReason, hasPhoto: false };
}

function startResize(turn: WorkerTurn, call: PendingCall, job: Delivery): void {
  const itemId = job.item.id;
  const attempt = job.attempt + 1;
  setResize(turn, call, planResize(job, attempt, turn.env));
  updateJob(turn, job, { attempt, isHeld: true, hasFailed: false });
  note(turn, { kind: 'workStarted', itemId, attempt, receiveCount: job.receiveCount });
  send(turn, DEPENDENCY, { kind: 'call', key: getKey(call), itemId, attempt });
}

function onPhoto(turn: WorkerTurn, call: PendingCall): void {
  const resize = turn.data.resizes[call.id]!;
  setResize(turn, call, { ...resize, hasPhoto: true });
  turn.startTimer(call.id, microsToMs(resize.workMicros), true);
}

/** `reason` is undefined if it has succeeded. */
function endResize(turn: WorkerTurn, call: PendingCall, reason: string | undefined): void {
  const job = readJob(turn.data, call);
  const { [call.id]: ended, ...resizes } = turn.data.resizes;
  update(turn, { resizes });
  if (reason === undefined) {
    updateJob(turn, job, { isResized: true });
    return turn.resolve(call.id, { source: getReceipt(job) });
  }
  note(turn, { kind: 'workFailed', itemId: job.item.id, attempt: ended!.attempt, reason, decision: 'abandon' });
  if (reason === REFUSED_REASON) reject(turn, call, 'Unavailable', reason);
  else if (reason === NO_ANSWER_REASON) reject(turn, call, 'Timeout', reason);
  // A poison message and a transient failure must look the same.
  else reject(turn, call, 'ResizeFailed', 'the photo could not be resized');
}

// ————— calls and their replies —————

function onCall(turn: WorkerTurn, call: PendingCall): void {
  // `settle` polls, because the broker keeps only one poll for each worker.
  if (isReceive(call)) return;
  const { id, name, args, line } = call;
  const job = readJob(turn.data, call);
  const handle = receiptHandle(job, `.${id}`);
  turn.startTimer(id, replyTimeoutMs('linkMs', turn.env));
  switch (name) {
    case 'photos.resize':
      return startResize(turn, call, job);
    case 'album.save': {
      const key = args[1] ?? undefined;
      const idempotency = key === undefined ? {} : { idempotencyKey: JSON.stringify(key) };
      return send(turn, RESULT_STORE, { kind: 'store', key: getKey(call), itemId: job.item.id, ...idempotency });
    }
    case 'queue.delete':
      return send(turn, BROKER, { kind: 'delete', ...handle, why: job.isSaved ? 'done' : 'beforeWork' });
    case 'queue.release':
      return send(turn, BROKER, { kind: 'release', ...handle, delayMs: readDuration(call, 1, 0), reason: 'released' });
    case 'queue.extend': {
      const timeoutMs = readDuration(call, 1, turn.env.parameters.visibilityTimeoutMs);
      return send(turn, BROKER, { kind: 'changeVisibility', ...handle, timeoutMs, beat: id });
    }
    case 'queue.deadLetter': {
      const given = args[1] || 'no reason was given';
      const reason = typeof given === 'string' ? given : JSON.stringify(given);
      return send(turn, BROKER, { kind: 'deadLetter', ...handle, reason, attempt: job.attempt, needsReply: true });
    }
    default:
      throw new ProgramError(`There is no ${name}.`, line);
  }
}

function onTimer(turn: WorkerTurn, call: PendingCall): void {
  const resize = turn.data.resizes[call.id];
  if (isReceive(call)) update(turn, { isAsking: false });
  else if (resize === undefined) reject(turn, call, 'Timeout', 'there was no answer');
  else endResize(turn, call, resize.hasPhoto ? resize.fatedReason : NO_ANSWER_REASON);
}

/** The message that a call sends to the broker, and the one that confirms it. */
const BROKER_MESSAGES: { readonly [call: string]: { readonly request: string; readonly reply: CallReply['kind'] } } = {
  'queue.delete': { request: 'delete', reply: 'deleted' },
  'queue.release': { request: 'release', reply: 'released' },
  'queue.extend': { request: 'changeVisibility', reply: 'visibilityChanged' },
  'queue.deadLetter': { request: 'deadLetter', reply: 'deleted' },
};

function isReplyTo(call: PendingCall, message: CallReply): boolean {
  if ('about' in message) return message.about === getKey(call);
  const expected = BROKER_MESSAGES[call.name];
  if (message.kind !== 'refused')
    return message.kind === expected?.reply && `${message.key}.`.startsWith(`${readReceipt(call)}.`);
  const { operation, itemId, messageId, receipt } = message;
  return operation === expected?.request && `${itemId}.${messageId}.${receipt}` === readReceipt(call);
}

function onCallReply(turn: WorkerTurn, message: CallReply): void {
  const call = turn.pending.find((pending) => isReplyTo(pending, message));
  if (call === undefined) return;
  const job = readJob(turn.data, call);
  switch (message.kind) {
    case 'callDone':
      return onPhoto(turn, call);
    case 'callRefused':
      return endResize(turn, call, REFUSED_REASON);
    case 'refused':
      return reject(turn, call, 'ReceiptExpired', `this worker no longer holds ${getSubject(job)}`);
    case 'stored':
      updateJob(turn, job, { isSaved: true });
      note(turn, { kind: 'workFinished', itemId: job.item.id, attempt: job.attempt });
      break;
    case 'deleted':
    case 'released':
      if (call.name === 'queue.delete' && !job.isSaved) updateJob(turn, job, { isDeleted: true });
      else drop(turn, job);
  }
  turn.resolve(call.id);
}

// ————— what the picture shows —————

const STATES: { readonly [call: string]: string } = {
  'photos.resize': 'working.processing',
  'album.save': 'working.storing',
  'queue.delete': 'working.deleting',
  'queue.release': 'working.releasing',
  'queue.deadLetter': 'working.rejecting',
};

/**
 * Whether a program that asks for another job has moved on from this one. Its variables can't be seen, so a job without an
 * outcome counts as buffered. A deleted job would be drawn as lost, so no other task may be left that could retry it.
 */
function isLeftBehind(job: Delivery, pending: readonly PendingCall[]): boolean {
  if (pending.some(({ subject }) => subject === getSubject(job))) return false;
  if (job.isSaved) return true;
  if (!job.hasFailed) return false;
  return !job.isDeleted || pending.every(isReceive);
}

function settle(turn: WorkerTurn): string {
  const { pending } = turn;
  const receive = pending.find(isReceive);
  if (receive !== undefined) {
    if (!turn.data.isAsking) poll(turn, receive);
    for (const job of listHeld(turn.data)) if (isLeftBehind(job, pending)) drop(turn, job);
  }
  const held = listHeld(turn.data);
  const active = pending.find(({ name }) => name in STATES);
  const sleepsWith = pending.every(isReceive) ? undefined : held.at(-1);
  const holding = active === undefined ? sleepsWith : findJob(turn.data, active);
  update(turn, { holding, fetched: held.filter((job) => job !== holding) });
  if (active !== undefined) return STATES[active.name]!;
  if (holding !== undefined)
    return pending.some(({ name }) => name === 'queue.extend') ? 'working.extending' : 'working.sleeping';
  return receive === undefined ? 'sleeping' : 'asking';
}

export const workerDriver = programProcess<Data, Params>({
  restartsOnlyOnFailure: true,
  // Request ids must rise across restarts, or the broker would take a new poll for an overtaken one.
  boot: (env) => ({ ...NEW_WORKER, requestId: env.elapsedMicros, deliveries: {}, resizes: {} }),
  getSubject(call, data) {
    if (isReceive(call)) return undefined;
    // A sleep or a log names no job, so it belongs to one only if the program has no other.
    const held = listHeld(data);
    const job = findJob(data, call) ?? (held.length === 1 ? held[0] : undefined);
    return job && getSubject(job);
  },
  onCall,
  onTimer,
  onEvent(turn, event) {
    if (event.type !== 'message') return;
    const message = event.message as WorkerSpec['receives'];
    if ('requestId' in message) onPollReply(turn, message);
    else onCallReply(turn, message);
  },
  settle,
});

/** No job is left anywhere, and every worker waits for a new one. */
export function isIdle(view: WorldView<WorkQueue>): boolean {
  const queue = getProcess(view, BROKER)?.data;
  if (queue === undefined || queue.messages.size + queue.outgoing.size > 0) return false;
  return (
    getProcesses(view, 'producer').every(({ state, data }) => state === 'done' && data?.pending.length === 0) &&
    getProcesses(view, 'worker').every(
      ({ status, state, data }) => status === 'up' && state === 'asking' && data?.fetched.length === 0,
    )
  );
}
