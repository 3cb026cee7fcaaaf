import { formatCounted } from '../../../../format/format.ts';
import { agree } from '../../../../narration/captionContext.ts';
import { type CaptionSentence, Priority } from '../../../../narration/captionRule.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import { INITIAL_COUNTER } from '../../model/protocol/constants.ts';
import { getDatabase } from '../../model/queries.ts';
import { getLock } from '../../model/sql/execute.ts';
import type { Row, RowStatement } from '../../model/sql/statement.ts';
import { getRow } from '../../model/sql/tables.ts';
import type { Entry } from '../../model/types.ts';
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
    priority: ({ data }, run) => (data.code === '08003' ? getPriority(run, data.itemId) : undefined),
    format: ({ address }, run) => ({ text: `${run.subject(address)} lost its connection, and had to start over.` }),
  }),
];

/** Unless stepped by hand, empty polls and statements that play no part in the race are left out. */
function isTold({ statement, result, itemId }: Executed, { view: { parameters } }: Context): boolean {
  // The commit of a like has a rule of its own.
  if (statement.kind === 'commit' && parameters.task === 'count') return false;
  if (parameters.byHand || result.status !== 'ok') return true;
  if (!('table' in statement)) return false;
  if (statement.table === 'counters') return true;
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
  return statement.table === 'counters' ? describeCounterAccess(access, run) : describeJobAccess(access, run);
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

function describeJobAccess(access: Access, run: Context): string {
  const { statement, itemId, row, before } = access;
  if (itemId === undefined) return '[finds|found] no job';
  const job = `job ${itemId}`;
  const { table } = statement;
  const ifRepeat = (words: string) => (isRepeat(access, run) ? words : '');
  switch (statement.kind) {
    case 'select': {
      if (row === undefined) return `[finds|found] no row for ${job}${ifRepeat(' either')}`;
      if (row.status === undefined) return `[finds|found] the row of ${job}`;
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
      return `[inserts|inserted] a row for ${job}${table === 'photos' ? ' in its transaction' : ifRepeat(' too')}`;
    case 'delete':
      return `[deletes|deleted] ${job} from the ${table}`;
  }
}
