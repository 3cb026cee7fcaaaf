import { formatCounted } from '#common/format/format.ts';
import { agree } from '#engine/narration/captionContext.ts';
import { type CaptionSentence, Priority, unchanged } from '#engine/narration/captionRule.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { hasReplica, isCounting, type Params, usesAutoCommit } from '../../model/parameters.ts';
import { INITIAL_COUNTER } from '../../model/protocol/constants.ts';
import { getDatabase } from '../../model/queries.ts';
import { getDialect } from '../../model/services.ts';
import { getLock } from '../../model/sql/execute.ts';
import { formatCall } from '../../model/sql/formatCall.ts';
import type { Row, RowStatement } from '../../model/sql/statement.ts';
import { getRow } from '../../model/sql/tables.ts';
import type { Entry } from '../../model/types.ts';
import { hasTransactionFunction } from '../vocabulary.ts';
import { type Context, getAccesses, getPriority, rule, untilAppMovesOn, withTenses } from './context.ts';

type Executed = Entry<'statementExecuted'>['data'];
type Access = Readonly<{ id: number; by: Address; statement: RowStatement; itemId?: number; row?: Row; before?: Row }>;

/** What the apps' statements do to the rows. */
export const statementRules = [
  rule({
    id: 'statement',
    on: ['statementExecuted'],
    isRoutine: ({ data }) => data.result.status === 'ok',
    priority({ data }, run) {
      if (!isTold(data, run)) return undefined;
      const { statement, itemId = 0 } = data;
      if (hasReplica(run.view.parameters) && !run.view.parameters.byHand) return getPriorityWithReplica(data);
      // With SKIP LOCKED, the first race is over one job for each app.
      const isFirstRace =
        statement.kind === 'select' && statement.lock === 'skipLocked' && itemId <= run.view.parameters.apps;
      return getPriority(run, isFirstRace ? 1 : itemId);
    },
    format(entry, run) {
      const { data } = entry;
      if (data.result.status === 'blocked') return describeWait(data, data.result.holder, run);
      return withTenses(`${run.subject(data.by)} ${describeStatement(entry, run)}.`, untilAppMovesOn(data.by, run));
    },
  }),
  rule({
    id: 'rolledBack',
    on: ['sessionClosed'],
    maxCount: 3,
    priority: ({ data }) => (data.isRolledBack ? Priority.Key : undefined),
    format({ id, data: { app, reason } }, run) {
      const cause = reason === 'idleTimeout' ? 'it was idle for too long' : 'its connection ended';
      return { text: `${run.subject(app)}’s transaction was rolled back: ${cause}.`, about: { kind: 'entry', id } };
    },
  }),
  rule({
    id: 'disconnected',
    on: ['programRestarted'],
    priority({ address, data }, run) {
      if (data.code !== '08003') return undefined;
      return isCommitUnknown(address, run) ? Priority.Key : getPriority(run, data.itemId);
    },
    format({ address }, run) {
      const loss = `${run.subject(address)} lost its connection`;
      const past = `${loss}, and had to start over.`;
      if (!isCommitUnknown(address, run)) return { text: past };
      return {
        text: `${loss} during COMMIT. It can’t know the outcome, so it has to retry.`,
        // Once the retry has failed too, the sentence would seem to be about that failure.
        holds: unchanged(() => run.last('programRestarted', (restart) => restart.address === address)?.id),
        past,
      };
    },
  }),
];

/** Whether the database's last statement for the attempt that an app has just given up was its commit. */
function isCommitUnknown(app: Address, run: Context): boolean {
  const start = run.last('likeStarted', ({ address }) => address === app);
  const restart = run.last('programRestarted', ({ address }) => address === app)!;
  const earlierRestart = run.last('programRestarted', ({ id, address }) => address === app && id < restart.id);
  const latest = run.last('statementExecuted', ({ data }) => data.by === app);
  if (start === undefined || latest?.data.statement.kind !== 'commit') return false;
  return latest.id > Math.max(start.id, earlierRestart?.id ?? 0);
}

/** The worker's second read is the first to reach the replica. */
const FIRST_JOB_ON_REPLICA = 2;

/** With a replica, the story is what each copy has, and not the race for a row. */
function getPriorityWithReplica({ statement, itemId }: Executed): Priority {
  const isAboutPhoto = 'table' in statement && statement.table === 'photos';
  if (!isAboutPhoto || itemId !== FIRST_JOB_ON_REPLICA) return Priority.Normal;
  return Priority.Key;
}

/** The commit of a like has a rule of its own, and so have an abort and a key that exists. */
function hasOwnRule({ statement, result }: Executed, parameters: Params): boolean {
  if (!isCounting(parameters)) return false;
  if (statement.kind === 'commit') return true;
  if (result.status !== 'ok') return false;
  if (statement.kind === 'insert') return result.row === undefined;
  if (statement.kind !== 'update') return false;
  return result.row ? usesAutoCommit(parameters) : hasTransactionFunction(parameters);
}

/** Unless stepped by hand, empty polls and statements that play no part in the race are left out. */
function isTold(executed: Executed, { view: { parameters } }: Context): boolean {
  const { statement, result, itemId } = executed;
  if (hasOwnRule(executed, parameters)) return false;
  if (parameters.byHand || result.status !== 'ok') return true;
  if (!('table' in statement)) return false;
  if (statement.table === 'counters') return true;
  if (hasReplica(parameters) && statement.table === 'photos' && itemId === FIRST_JOB_ON_REPLICA)
    return result.row !== undefined;
  if (parameters.task === 'upload')
    return (
      itemId === 1 && (statement.table === 'inbox' || parameters.publishing !== 'outbox') && result.row !== undefined
    );
  if (itemId === undefined || result.row?.status === 'done') return false;
  return itemId === 1 || (statement.kind === 'select' ? statement.lock !== undefined : result.row === undefined);
}

function describeWait({ by, itemId }: Executed, holder: Address, run: Context): CaptionSentence {
  const getWaiters = () =>
    getDatabase(run.view)
      .waiters.flatMap((waiter) => (waiter.holder === holder ? waiter.connection : []))
      .filter(run.isUp);
  const apps = [...new Set([by, ...getWaiters()])];
  const row = itemId === undefined ? 'the counter' : `job ${itemId}`;
  const template = `${run.subject(apps)} [${agree(apps, 'waits', 'wait')}|waited] for ${run.name(holder)}’s lock on ${row}.`;
  return withTenses(template, () => apps.every((app) => getWaiters().includes(app)));
}

function describeStatement({ id, data }: Entry<'statementExecuted'>, run: Context): string {
  const { by, statement, result, itemId } = data;
  if (result.status !== 'ok') return '[gets|got] error 40001: the row changed after its snapshot';
  if (!('table' in statement))
    return statement.kind === 'begin' ? '[begins|began] a transaction' : '[commits|committed] its transaction';
  const access = { id, by, statement, itemId, ...result };
  if (statement.table === 'counters') return describeCounterAccess(access, run);
  return isCounting(run.view.parameters) ? '[inserts|inserted] the key of its like' : describeJobAccess(access, run);
}

/** Whether another app has got the same answer from the same kind of statement. */
const isRepeat = ({ id, by, statement, itemId, row }: Access, run: Context): boolean =>
  getAccesses(run, statement.table, itemId).some(
    ({ result, ...other }) =>
      other.by !== by &&
      other.entry.id < id &&
      other.statement.kind === statement.kind &&
      result.status === 'ok' &&
      (result.row === undefined) === (row === undefined) &&
      result.row?.likes === row?.likes,
  );

function describeCounterAccess(access: Access, run: Context): string {
  const { statement, row, before } = access;
  const database = getDatabase(run.view);
  if (statement.kind !== 'update') {
    const read = `[reads|read] ${formatCounted(Number(row?.likes), 'like')}`;
    const writer = getLock(database, 'counters', INITIAL_COUNTER.id)?.holder;
    const isWrittenFirst = getAccesses(run, 'counters').at(-1)?.by === access.by;
    if (writer !== undefined && isWrittenFirst) return `${read}: ${run.name(writer)}’s write was not committed yet`;
    return isRepeat(access, run) ? `${read} too` : read;
  }
  if (row === undefined) {
    const { version } = statement.where;
    const isOld = Number(version) < Number(getRow(database.committed, 'counters', INITIAL_COUNTER.id)?.version);
    return `[updates|updated] no row: ${isOld ? `version ${version} [is|was] out of date` : 'its condition didn’t match'}`;
  }
  if (typeof statement.set.likes === 'object') return `[adds|added] one to the latest count, ${before?.likes}`;
  return Number(row.likes) > Number(before?.likes)
    ? `[writes|wrote] ${row.likes}, and [locks|locked] the row`
    : `[overwrites|overwrote] ${before?.likes} with its own ${row.likes}`;
}

/** Names the copy that has answered a read, if there are several. */
function describeCopy({ id }: Access, run: Context): string {
  if (!hasReplica(run.view.parameters)) return '';
  const replicaRead = run.last('replicaRead');
  const isFromReplica = replicaRead?.id === id - 1 && replicaRead.data.outcome !== 'retried';
  return isFromReplica ? ' on the replica' : ' on the primary';
}

function describeJobAccess(access: Access, run: Context): string {
  const { statement, itemId, row, before } = access;
  if (itemId === undefined) return '[finds|found] no job';
  const job = `job ${itemId}`;
  const { table } = statement;
  const { parameters } = run.view;
  const ifRepeat = (words: string) => (isRepeat(access, run) ? words : '');
  switch (statement.kind) {
    case 'select': {
      if (row === undefined) return `[finds|found] no row for ${job}${ifRepeat(' either')}`;
      if (row.status === undefined) return `[finds|found] the row of ${job}${describeCopy(access, run)}`;
      if (statement.lock === undefined) return `[reads|read] ${job} as new${ifRepeat(' too')}`;
      const hasSkipped = statement.lock === 'skipLocked' && getDatabase(run.view).locks.some(({ id }) => id < itemId);
      return `[locks|locked] ${job}${hasSkipped ? ', skipping what was locked' : ''}`;
    }
    case 'update':
      if (row === undefined) return `[updates|updated] no row: ${job} [is|was] no longer new`;
      return `[marks|marked] ${job} as ${row.status}${before?.status === row.status ? ' too, without an error' : ''}`;
    case 'insert':
      if (row === undefined) return `[inserts|inserted] no row: the key of ${job} [is|was] taken`;
      if (table === 'outbox' || table === 'inbox') return `[inserts|inserted] ${job} into the ${table}`;
      if (table === 'photos' && usesAutoCommit(parameters)) {
        const call = getDialect(parameters).speaksSql ? '' : ` with ${formatCall(statement, parameters)[0]}`;
        return `[saves|saved] the row of ${job}${call}`;
      }
      return `[inserts|inserted] a row for ${job}${table === 'photos' ? ' in its transaction' : ifRepeat(' too')}`;
    case 'delete':
      return `[deletes|deleted] ${job} from the ${table}`;
  }
}
