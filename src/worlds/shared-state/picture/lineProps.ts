import type { ProgramLine } from '#engine/scene/shapes/program.ts';
import type { Label } from '#engine/scene/shapes/rowParts.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { LikeRetry } from '../model/metrics/likeRetries.ts';
import type { PhotoRead } from '../model/metrics/photoReads.ts';
import { type AppSnapshot, type AppSnapshots, appSnapshots } from '../model/metrics/stageHistory.ts';
import type { Params } from '../model/parameters.ts';
import { hasReplica } from '../model/parameters.ts';
import { getCurrentLine, NEW_APP } from '../model/protocol/app.ts';
import { DATABASE } from '../model/protocol/constants.ts';
import type { AppReply, ErrorCode } from '../model/protocol/messages.ts';
import { formatLine, type Line, PROGRAMS, selectProgram } from '../model/protocol/programs.ts';
import { type App, getDatabase } from '../model/queries.ts';
import { getDialect } from '../model/services.ts';
import type { Row, RowStatement } from '../model/sql/statement.ts';
import type { View } from '../model/types.ts';
import { findOrdinal, getFocusedRow, getHarm } from './accessProps.ts';
import { type Context, getPhotoReads } from './context.ts';
import { getAnsweringCopy } from './replicaProps.ts';

/** Asks the database, because the notice that tells the app can be late or lost. */
export const getLockHolder = ({ address }: App, view: View): Address | undefined =>
  getDatabase(view).waiters.find(({ connection }) => connection === address)?.holder;

/** Why a replicated database hasn't answered an app's statement. */
export function getReplyDelay({ address, data }: App, view: View): 'replica' | 'failover' | undefined {
  const database = getProcess(view, DATABASE)?.data;
  if (database?.replica === undefined || data?.pending?.to !== DATABASE) return undefined;
  // A failover ends all sessions, and the app learns of that only from the new primary.
  if (database.sessions[address] === undefined) return data.pending.message.kind === 'connect' ? undefined : 'failover';
  const isHeld = database.replica.shipments.some(({ by, seq, held }) => held && by === address && seq === data.seq);
  return isHeld ? 'replica' : undefined;
}

/** What an app shows: its state, or the last one before its crash. */
function getSnapshot({ address, state, data }: App, { view, fold }: Context): AppSnapshot {
  if (data !== undefined) return { state, data };
  const last = fold<AppSnapshots>(appSnapshots.id)[address];
  return last ?? { state, data: { ...NEW_APP, program: selectProgram(address, view.parameters) } };
}

export function getLines(app: App, retry: LikeRetry | undefined, context: Context): ProgramLine[] {
  const { view } = context;
  const { state, data } = getSnapshot(app, context);
  const row = getFocusedRow(context);
  const findAccess = (seq: number) => row?.accesses.find((access) => access.by === app.address && access.seq === seq);
  // An app that is about to read again won't use what it read before.
  const variables = 'into' in getCurrentLine(data) ? {} : data.variables;
  return PROGRAMS[data.program].lines.map((line, index): ProgramLine => {
    const past = data.results.findLast(({ lineIndex }) => lineIndex === index);
    if (index === data.lineIndex)
      return {
        code: formatLine(line, variables, view.parameters),
        state: 'current',
        result: describeCurrentLine(app, state, view),
        ordinal: state === 'waiting' ? findOrdinal(findAccess(data.seq), context) : undefined,
      };
    const code = formatLine(line, past?.variables ?? variables, view.parameters);
    if (past === undefined) {
      // The reply that caused a retry stays in view until the app is back at its line.
      const isRetryCause = retry?.from === index && data.lineIndex !== undefined && data.lineIndex < index;
      return { code, state: 'notRun', result: isRetryCause ? describeReply(line, retry.reply, context) : undefined };
    }
    const access = findAccess(past.seq);
    const tone = row && access && getHarm(access, row);
    const result = tone ? { texts: ['1 row, no error', '1 row'], tone } : describeReply(line, past.reply, context);
    return { code, state: 'done', result, ordinal: findOrdinal(access, context) };
  });
}

function describeCurrentLine(app: App, state: AppSnapshot['state'], view: View): Label | undefined {
  const delay = getReplyDelay(app, view);
  if (delay === 'replica') return { texts: ['no reply yet', 'no reply'], tone: 'suspect' };
  if (delay === 'failover') return { texts: ['no reply'], tone: 'failed' };
  if (app.data !== undefined) return getLockHolder(app, view) ? { texts: ['blocked'], tone: 'suspect' } : undefined;
  // A request that left before the crash may well take effect.
  if (state === 'waiting') return { texts: ['sent, got no reply', 'no reply'], tone: 'failed' };
  return { texts: [state === 'working' ? 'unfinished' : 'never ran'], tone: 'failed' };
}

function describeReply(line: Line, reply: AppReply, context: Context): Label | undefined {
  const { parameters } = context.view;
  if (reply.kind === 'error') return describeError(reply.code, parameters);
  if (reply.kind === 'stored') return { texts: [parameters.task === 'count' ? 'sent' : 'done'] };
  if (reply.kind === 'queueReply') {
    if (reply.job === undefined) return { texts: [line.kind === 'sendJob' ? 'sent' : 'done'] };
    return { texts: [`job ${reply.job.itemId}${reply.job.token === undefined ? '' : ' + token'}`] };
  }
  if (line.kind !== 'sql' || reply.kind !== 'result') return undefined;
  const statement = line.getStatement({}, parameters);
  if (!('table' in statement)) return undefined;
  const { row } = reply;
  if (statement.kind !== 'select') return describeWrite(statement, row, parameters);
  const mayReachReplica = statement.table === 'photos' && hasReplica(parameters);
  const read = mayReachReplica && getPhotoReads(context).findLast(({ seq }) => seq === reply.seq);
  if (read) return describeReplicatedRead(read, row);
  if (row === undefined)
    return { texts: ['no row'], tone: line.ifNoRow?.skips === 'rowMissing' ? 'failed' : undefined };
  if (line.into !== 'counter') return { texts: [line.into === 'itemId' ? `job ${row.id}` : 'found'] };
  return describeCounter(row, parameters);
}

const ERROR_NAMES: Record<ErrorCode, string> = { '08003': 'connection lost', '40001': 'aborted' };

const describeError = (code: ErrorCode, params: Params): Label => ({
  texts: getDialect(params).hasErrorCodes ? [`error ${code}`, code] : [ERROR_NAMES[code], 'error'],
  tone: 'failed',
});

function describeWrite({ table }: RowStatement, row: Row | undefined, params: Params): Label {
  const { transactionFunction, speaksSql } = getDialect(params);
  if (transactionFunction) return row ? { texts: ['committed'] } : { texts: ['aborted'], tone: 'failed' };
  if (row) return { texts: [speaksSql ? '1 row' : 'saved'] };
  const isLikeKey = params.task === 'count' && table === 'inbox';
  if (isLikeKey) return { texts: ['0 rows: the key exists', 'key exists'], tone: 'working' };
  return { texts: [speaksSql ? '0 rows' : 'no change'], tone: 'neutral' };
}

function describeReplicatedRead(read: PhotoRead, row: Row | undefined): Label {
  const answer = row ? 'found' : 'no row';
  return { texts: [`${getAnsweringCopy(read)}: ${answer}`, answer], tone: row ? undefined : 'failed' };
}

function describeCounter({ likes, version }: Row, params: Params): Label {
  const showsVersion = params.counting === 'version' && getDialect(params).transactionFunction === undefined;
  if (showsVersion) return { texts: [`${likes} likes, version ${version}`, `${likes}, v${version}`] };
  return { texts: [`${likes} likes`, `${likes}`] };
}
