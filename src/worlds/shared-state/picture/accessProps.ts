import type { Tone } from '#engine/scene/scene.ts';
import type { AccessAppearance } from '#engine/scene/shapes/rowDetail.ts';
import type { Label } from '#engine/scene/shapes/rowParts.ts';
import { type CounterCommit, type CounterCommits, counterCommits } from '../model/metrics/counterCommits.ts';
import { type UncommittedWrites, uncommittedWrites } from '../model/metrics/stageHistory.ts';
import { hasRestartPolicy } from '../model/parameters.ts';
import { getDatabase } from '../model/queries.ts';
import { type RowAccess, type RowAccesses, type RowHistory, rowAccesses } from '../model/rowAccesses.ts';
import { getDialect } from '../model/services.ts';
import { type Context, getAppHue, getAppName } from './context.ts';

/** A contested row stays in view until this many other rows have been accessed. */
const RECENT_ROWS = 3;

const getHistories = ({ fold }: Context): readonly RowHistory[] => fold<RowAccesses>(rowAccesses.id).rows;

/** The row that is shown in detail: the counter, or the newest row that several apps have touched lately. */
export function getFocusedRow(context: Context): RowHistory | undefined {
  const { task } = context.view.parameters;
  if (task === 'count') return getHistories(context).find(({ table }) => table === 'counters');
  // Each run of a container adds a row of its own.
  if (hasRestartPolicy(context.view.parameters)) return undefined;
  // An upload's apps pass a job on rather than compete for a row.
  if (task === 'upload') return undefined;
  const recent = getHistories(context)
    .slice(-RECENT_ROWS)
    .sort((a, b) => (b.itemId ?? 0) - (a.itemId ?? 0));
  return recent.find(({ accesses }) => accesses.some(({ by }) => by !== accesses[0]!.by));
}

const isWrite = ({ statement, result }: RowAccess): boolean =>
  statement.kind !== 'select' && result.status === 'ok' && result.row !== undefined;

/** The tone of a write that wipes out another's like, or claims a job that was already claimed. */
export function getHarm(access: RowAccess, { table, accesses }: RowHistory): Tone | undefined {
  if (access.result.status !== 'ok' || !isWrite(access)) return undefined;
  const { row, before } = access.result;
  if (table === 'counters') return Number(row?.likes) <= Number(before?.likes) ? 'failed' : undefined;
  const isSecondClaim =
    table === 'runs' ? accesses.find(isWrite) !== access : row?.status === 'taken' && before?.status !== 'new';
  return isSecondClaim ? 'duplicate' : undefined;
}

type Progress = 'finished' | 'blocked' | 'uncommitted' | 'rolledBack';

function getProgress({ by, seq, result, entry }: RowAccess, context: Context): Progress {
  const { locks, waiters } = getDatabase(context.view);
  if (result.status === 'blocked') {
    // A waiter may have moved on to another row.
    const isLatest = getHistories(context).every(({ accesses }) =>
      accesses.every((other) => other.by !== by || other.entry.id <= entry.id),
    );
    return isLatest && waiters.some(({ connection }) => connection === by) ? 'blocked' : 'finished';
  }
  const writes = context.fold<UncommittedWrites>(uncommittedWrites.id).filter((write) => write.by === by);
  if (!writes.some((write) => write.seq === seq)) return 'finished';
  const isOpen = writes.at(-1)!.seq === seq && locks.some((lock) => lock.holder === by && lock.isWrite);
  return isOpen ? 'uncommitted' : 'rolledBack';
}

/** What the app did, from longest to shortest. */
function describeAccess({ statement, result }: RowAccess, progress: Progress, isHarmful: boolean): string[] {
  if (result.status === 'error') return [`gets error ${result.code}`, 'fails'];
  if (result.status === 'blocked') {
    const verb = progress === 'blocked' ? 'waits' : 'waited';
    return [`${verb} for ${getAppName(result.holder)}’s lock`, `${verb} for ${getAppName(result.holder)}`, verb];
  }
  const { row, before } = result;
  const value = row?.likes ?? (row?.status && `“${row.status}”`);
  if (statement.kind === 'select') {
    if (row === undefined) return ['finds no row', 'finds none'];
    if (statement.lock) return [`reads ${value} and locks it`, 'locks it'];
    return value === undefined ? ['finds the row', 'finds it'] : [`reads ${value}`];
  }
  if (row === undefined) return [`${statement.kind}s 0 rows`, 'gets 0 rows'];
  if (progress === 'rolledBack') return [`wrote ${value}: rolled back`, 'rolled back'];
  if (statement.kind === 'insert') return [...(isHarmful ? ['inserts it, too'] : []), 'inserts it'];
  if (row.status === 'taken') return [...(isHarmful ? ['takes it, too'] : []), 'takes it'];
  return [
    ...(isHarmful ? [`overwrites ${before?.likes} with ${value}`, `overwrites ${before?.likes}`] : []),
    `writes ${value}`,
  ];
}

/** What became of a write, where that matters more than the write itself. */
type Outcome = Readonly<{ phrases: readonly string[]; brief: string; tone: Tone }>;

function describeCommit({ fate, isDuplicate }: CounterCommit, likes: number): Outcome | undefined {
  const describe = (tone: Tone, ...endings: string[]): Outcome => ({
    phrases: endings.map((ending) => `wrote ${likes}: ${ending}`),
    brief: `${likes}: ${endings.at(-1)}`,
    tone,
  });
  if (fate === 'lost') return describe('failed', 'confirmed, but lost', 'lost');
  if (fate === 'undone') return describe('suspect', 'never confirmed', 'undone');
  if (isDuplicate) return describe('duplicate', 'the same like', 'same like');
  return fate === 'unanswered' ? describe('suspect', 'no reply') : undefined;
}

function findOutcome({ by, statement, result, entry }: RowAccess, { view, fold }: Context): Outcome | undefined {
  if (statement.table !== 'counters' || statement.kind !== 'update' || result.status !== 'ok') return undefined;
  if (result.row === undefined)
    return getDialect(view.parameters).transactionFunction
      ? { phrases: ['is aborted'], brief: 'aborted', tone: 'failed' }
      : undefined;
  const { commits } = fold<CounterCommits>(counterCommits.id);
  const commit = commits.find((other) => other.by === by && other.entryId > entry.id);
  return commit && describeCommit(commit, Number(result.row.likes));
}

/** A playground never stops accessing its counter, so an ordinal there would only grow. */
export const findOrdinal = (access: RowAccess | undefined, { isPlayground }: Context): number | undefined =>
  isPlayground && access?.statement.table === 'counters' ? undefined : access?.ordinal;

export function getAccessAppearances(history: RowHistory, context: Context): AccessAppearance[] {
  const { table, accesses } = history;
  const progress = new Map(accesses.map((access) => [access, getProgress(access, context)]));
  const writes = accesses.filter((access) => isWrite(access) && progress.get(access) !== 'rolledBack');
  const harmful = writes.filter((access) => getHarm(access, history));
  const getPreviousWrite = (write: RowAccess) => writes[writes.indexOf(write) - 1] ?? [];
  const getRead = ({ by, seq }: RowAccess) => accesses.findLast((other) => other.by === by && other.seq < seq) ?? [];
  const racingWrites = [...harmful.slice(-1), ...harmful.slice(-1).flatMap(getPreviousWrite)];
  const race = [...racingWrites, ...racingWrites.flatMap(getRead)];
  const overwritten = harmful.filter((write) => progress.get(write) === 'finished').flatMap(getPreviousWrite);
  const getNote = (access: RowAccess): Label | undefined => {
    if (progress.get(access) === 'uncommitted') return { texts: ['not committed'], tone: 'soft' };
    if (access.hasExpired) return { texts: ['claim expired', 'expired'], tone: 'suspect' };
    const isLost = table === 'counters' && overwritten.includes(access);
    return isLost ? { texts: ['this like is lost', 'lost'], tone: 'failed' } : undefined;
  };
  return accesses.map((access) => {
    const harm = harmful.includes(access) ? getHarm(access, history) : undefined;
    const outcome = progress.get(access) === 'finished' && !harm ? findOutcome(access, context) : undefined;
    const phrases = outcome?.phrases ?? describeAccess(access, progress.get(access)!, harm !== undefined);
    return {
      // Where the name doesn't fit, the colour and any ordinal still identify the app.
      texts: [
        ...phrases.map((phrase) => `${getAppName(access.by)} ${phrase}`),
        ...phrases,
        ...(outcome ? [outcome.brief] : []),
      ],
      ordinal: findOrdinal(access, context),
      messageId: access.messageId,
      hue: getAppHue(access.by),
      tone: harm ?? outcome?.tone,
      note: getNote(access),
      isUncommitted: progress.get(access) === 'uncommitted',
      isInRace: race.includes(access) || outcome !== undefined,
    };
  });
}
