import { createVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { assertNever } from '#engine/simulation/kernel/invariant.ts';
import { createDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { createPersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Result } from './operations.ts';
import { type DeadLetter, type DoneJob, earliestVisible, type JobInFlight, type QueuedJob } from './replicatedQueue.ts';
import type { ClientSession, SavedReply } from './sessions.ts';
import type { StateMachine } from './stateMachine.ts';

/*
 * A state machine as plain rows, so that a snapshot can be sent in chunks (dissertation §5). The first field is the
 * kind of the row. The sessions are included: without them, a command that is repeated after a snapshot would be
 * carried out twice (dissertation §5.1).
 */

type JobFields = [position: number, jobId: number, receiveCount: number];

/** A result's field names and values, alternating. */
type ResultFields =
  | ['session', number]
  | ['position', number, 'isDuplicate', boolean]
  | ['jobId', number, 'position', number, 'receipt', number, 'receiveCount', number]
  | ['isEmpty', true]
  | ['isAccepted', boolean]
  | ['value', number | null]
  | ['isSet', boolean, 'value', number | null];

export type SnapshotRow =
  | readonly ['waiting', ...JobFields]
  | readonly ['inFlight', ...JobFields, receipt: number, holder: Address, visibleAtMicros: Micros]
  | readonly ['done', ...JobFields, by: Address]
  | readonly ['deadLetter', ...JobFields, reason: string]
  | readonly ['idempotencyKey', key: string, position: number]
  | readonly ['value', key: string, value: number]
  | readonly ['session', session: number, client: Address, lastUsedIndex: number, firstOpenNumber: number]
  | readonly ['reply', session: number, number: number, ...ResultFields];

/** The whole state, row by row. Equal states give equal rows, however they came about. */
export function toRows({ queue, values, sessions }: StateMachine): SnapshotRow[] {
  const rows: SnapshotRow[] = [];
  for (const { position, jobId, receiveCount } of queue.waiting) rows.push(['waiting', position, jobId, receiveCount]);
  queue.inFlight.forEach(({ position, jobId, receiveCount, receipt, holder, visibleAtMicros }) => {
    rows.push(['inFlight', position, jobId, receiveCount, receipt, holder, visibleAtMicros]);
  });
  for (const { position, jobId, receiveCount, by } of queue.done) {
    rows.push(['done', position, jobId, receiveCount, by]);
  }
  for (const { position, jobId, receiveCount, reason } of queue.deadLetters) {
    rows.push(['deadLetter', position, jobId, receiveCount, reason]);
  }
  queue.positionsByKey.forEach((position, key) => {
    rows.push(['idempotencyKey', key, position]);
  });
  values.forEach((value, key) => {
    rows.push(['value', key, value]);
  });
  sessions.forEach(({ client, lastUsedIndex, firstOpenNumber, replies }, session) => {
    rows.push(['session', session, client, lastUsedIndex, firstOpenNumber]);
    for (const { number, result } of replies) rows.push(['reply', session, number, ...toResultFields(result)]);
  });
  return rows;
}

/** The state that these rows describe: the inverse of `toRows`. */
export function fromRows(rows: readonly SnapshotRow[]): StateMachine {
  const waiting: QueuedJob[] = [];
  const inFlight: [number, JobInFlight][] = [];
  const done: DoneJob[] = [];
  const deadLetters: DeadLetter[] = [];
  const keys: [string, number][] = [];
  const values: [string, number][] = [];
  const sessions = new Map<number, ClientSession & { readonly replies: SavedReply[] }>();
  for (const row of rows) {
    switch (row[0]) {
      case 'waiting':
        waiting.push(parseJob(row));
        break;
      case 'inFlight': {
        const [, , , , receipt, holder, visibleAtMicros] = row;
        const job = { ...parseJob(row), receipt, holder, visibleAtMicros };
        inFlight.push([job.position, job]);
        break;
      }
      case 'done':
        done.push({ ...parseJob(row), by: row[4] });
        break;
      case 'deadLetter':
        deadLetters.push({ ...parseJob(row), reason: row[4] });
        break;
      case 'idempotencyKey':
        keys.push([row[1], row[2]]);
        break;
      case 'value':
        values.push([row[1], row[2]]);
        break;
      case 'session': {
        const [, session, client, lastUsedIndex, firstOpenNumber] = row;
        sessions.set(session, { client, lastUsedIndex, firstOpenNumber, replies: [] });
        break;
      }
      case 'reply':
        sessions.get(row[1])!.replies.push({ number: row[2], result: parseResult(row) });
        break;
      default:
        assertNever(row);
    }
  }
  const held = createPersistentMap(inFlight);
  return {
    queue: {
      waiting: createDeque(waiting),
      inFlight: held,
      nextVisibleMicros: earliestVisible(held),
      done: createVector(done),
      deadLetters: createVector(deadLetters),
      positionsByKey: createPersistentMap(keys),
    },
    values: createPersistentMap(values),
    sessions: createPersistentMap(sessions),
  };
}

function parseJob([, position, jobId, receiveCount]: readonly [
  string,
  ...JobFields,
  ...(string | number)[],
]): QueuedJob {
  return { position, jobId, receiveCount };
}

function toResultFields(result: Result): ResultFields {
  if ('session' in result) return ['session', result.session];
  if ('isDuplicate' in result) return ['position', result.position, 'isDuplicate', result.isDuplicate];
  if ('jobId' in result) {
    const { jobId, position, receipt, receiveCount } = result;
    return ['jobId', jobId, 'position', position, 'receipt', receipt, 'receiveCount', receiveCount];
  }
  if ('isEmpty' in result) return ['isEmpty', true];
  if ('isAccepted' in result) return ['isAccepted', result.isAccepted];
  return 'isSet' in result ? ['isSet', result.isSet, 'value', result.value] : ['value', result.value];
}

function parseResult(row: Extract<SnapshotRow, { 0: 'reply' }>): Result {
  switch (row[3]) {
    case 'session':
      return { session: row[4] };
    case 'position':
      return { position: row[4], isDuplicate: row[6] };
    case 'jobId':
      return { jobId: row[4], position: row[6], receipt: row[8], receiveCount: row[10] };
    case 'isEmpty':
      return { isEmpty: true };
    case 'isAccepted':
      return { isAccepted: row[4] };
    case 'value':
      return { value: row[4] };
    case 'isSet':
      return { isSet: row[4], value: row[6] };
    default:
      return assertNever(row);
  }
}
