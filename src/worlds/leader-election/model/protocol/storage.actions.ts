import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../parameters.ts';
import { getNumber } from './addresses.ts';
import { appendBounded } from './boundedList.ts';
import { effectsFor } from './effects.ts';
import type { StorageFact } from './facts.ts';
import { ACCEPT, type AcceptQuestion } from './rules.ts';
import type { StorageSpec } from './specs.ts';
import type { OpenAssignment, Storage } from './types.ts';

/*
 * Storage keeps the assignments, and sends each job to its worker. It is the resource that fencing protects: only storage can tell a
 * late write from one that is in time.
 */

type Effect = EffectOf<StorageSpec>;
type Result = ResultOf<StorageSpec>;

const { send, note, startTimer, cancelTimer } = effectsFor<StorageSpec>();

export const NEW_STORAGE: Storage = {
  lastAccepted: undefined,
  highestToken: 0,
  grantRevision: 0,
  ledger: [],
  written: 0,
  accepted: 0,
  refused: 0,
  open: [],
};

const MAX_LEDGER_LINES = 24;
const RESEND_INTERVAL_MS = 3_000;

/** Writes all data to disk. `afterSync` waits for the write. */
function persist(storage: Storage, afterSync: readonly Effect[] = [], immediately: readonly Effect[] = []): Result {
  const { lastAccepted, highestToken, grantRevision, ledger, written, accepted, refused, open } = storage;
  const disk = { lastAccepted, highestToken, grantRevision, ledger, written, accepted, refused, open };
  return { next: storage, effects: [...immediately, { kind: 'persist', disk, then: afterSync }] };
}

export function boot(_: Storage, { disk = NEW_STORAGE, env }: EventOf<StorageSpec, 'boot'>): Result {
  const storage = env.parameters.storageRemembersToken
    ? disk
    : { ...disk, highestToken: 0, grantRevision: 0, lastAccepted: undefined };
  return persist(storage, [], disk.open.length > 0 ? [startTimer('again', RESEND_INTERVAL_MS)] : []);
}

/**
 * With `storageChecksTokens` a token lower than the highest seen is refused (Kleppmann, "How to do distributed locking", 2016:
 * 33 after 34); with `storageComparesRevision` any write that does not carry the revision of the present grant (etcd: a
 * transaction on the create revision). A learner's rule replaces both.
 */
export function handleWrite(storage: Storage, { message, from, env }: EventOf<StorageSpec, 'write'>): Result {
  const { parameters, nowMicros } = env;
  const { key, jobId, worker, token, revision, sentAt = 0 } = message;
  const isStale = parameters.storageChecksTokens && token < storage.highestToken;
  const isOtherGrant = parameters.storageComparesRevision && revision !== storage.grantRevision;
  const decided = askLearnerRule(env, ACCEPT, (): AcceptQuestion => {
    const { highestToken, lastAccepted } = storage;
    const seen = { highestToken, lastWriter: lastAccepted?.writer ?? '', lastSentAt: lastAccepted?.sentAt ?? 0 };
    return { write: { token, writer: from, sentAt }, seen };
  });
  const accepted = decided ?? (!isStale && !isOtherGrant);
  const highestToken = decided === false ? storage.highestToken : Math.max(storage.highestToken, token);
  const number = storage.written + 1;
  const line = { number, jobId, worker, token, from, accepted, atMicros: nowMicros };
  const ledger = appendBounded(storage.ledger, line, MAX_LEDGER_LINES);
  const logged = { ...storage, highestToken, written: number, ledger };
  const reply = send(from, { kind: 'written', key, jobId, token, accepted, highestToken });
  if (!accepted) {
    const fact: StorageFact = { kind: 'writeRefused', jobId, token, highestToken: storage.highestToken, from };
    const refusal = note(decided === false ? { ...fact, byRule: true } : fact);
    return persist({ ...logged, refused: storage.refused + 1 }, [refusal, reply]);
  }
  const assignment: OpenAssignment = { number, jobId, worker, isFinished: false, isNoted: false, tries: 1 };
  const lastAccepted = decided === true ? { writer: from, sentAt } : undefined;
  return persist(
    { ...logged, lastAccepted, accepted: storage.accepted + 1, open: [...storage.open, assignment] },
    [note({ kind: 'writeAccepted', jobId, worker, token, from }), reply, ...sendAssignment(assignment)],
    storage.open.length === 0 ? [startTimer('again', RESEND_INTERVAL_MS)] : [],
  );
}

/** Tells the worker to do the job, and the job board that it is assigned, unless they have replied. */
function sendAssignment({ number, jobId, worker, isFinished, isNoted, tries }: OpenAssignment): readonly Effect[] {
  const key = `${number}.${tries}`;
  const effects: Effect[] = [];
  if (!isFinished) effects.push(send(worker, { kind: 'assignment', key, number, jobId }));
  if (!isNoted) effects.push(send(BROKER, { kind: 'assigned', key, number, jobId }));
  return effects;
}

export function resendAssignments(storage: Storage, { env }: BaseEvent<StorageSpec>): Result {
  if (storage.open.length === 0) return {};
  const open = storage.open.map((task) => ({
    ...task,
    worker: replaceRemovedWorker(task.worker, env.parameters),
    tries: task.tries + 1,
  }));
  return persist({ ...storage, open }, [], [startTimer('again', RESEND_INTERVAL_MS), ...open.flatMap(sendAssignment)]);
}

function replaceRemovedWorker(worker: Address, parameters: Params): Address {
  const workers = Math.max(1, parameters.workers);
  const number = getNumber(worker);
  return number <= workers ? worker : createAddress('worker', 1 + (number % workers));
}

export function markFinished(storage: Storage, { message }: EventOf<StorageSpec, 'finished'>): Result {
  return updateAssignment(storage, message.number, { isFinished: true });
}

export function markNoted(storage: Storage, { message }: EventOf<StorageSpec, 'noted'>): Result {
  return updateAssignment(storage, message.number, { isNoted: true });
}

/** An assignment is closed once both the worker and the job board have replied. */
function updateAssignment(storage: Storage, number: number, change: Partial<OpenAssignment>): Result {
  const before = storage.open.find((task) => task.number === number);
  if (before === undefined) return {};
  const after = { ...before, ...change };
  const open =
    after.isFinished && after.isNoted
      ? storage.open.filter((task) => task !== before)
      : storage.open.map((task) => (task === before ? after : task));
  return persist({ ...storage, open }, [], open.length === 0 ? [cancelTimer('again')] : []);
}

/** A late announcement of an older grant changes nothing. */
export function recordGrant(storage: Storage, { message }: EventOf<StorageSpec, 'grantAnnounced'>): Result {
  return message.revision > storage.grantRevision ? persist({ ...storage, grantRevision: message.revision }) : {};
}
