import type { CaptionContext } from '#engine/narration/captionContext.ts';
import { type CaptionSentence, createRuleBuilder, Priority, unchanged } from '#engine/narration/captionRule.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { sendsEmails } from '../../model/parameters.ts';
import { type RowAccess, type RowHistory, recordAccess } from '../../model/rowAccesses.ts';
import type { TableName } from '../../model/sql/statement.ts';
import type { Entry, SharedState } from '../../model/types.ts';
import { isLikeCommit } from '../likeCommits.ts';

export type Context = CaptionContext<SharedState>;

export const rule = createRuleBuilder<SharedState>();

/** Captions look back this many entries of a kind, so that their cost doesn't grow with the run. */
const LOOKBACK = 40;
const TENSES = /\[(.*?)\|(.*?)\]/g;

/** Builds both forms of a sentence from a template such as "App 1 [reads|read] the row." */
export const withTenses = (template: string, holds: () => boolean): CaptionSentence => ({
  text: template.replace(TENSES, '$1'),
  past: template.replace(TENSES, '$2'),
  holds,
});

/** True until an app's next statement, the end of its session, or a crash. */
export function untilAppMovesOn(app: Address, run: Context): () => boolean {
  const isLatest = unchanged(() => run.last('statementExecuted', ({ data }) => data.by === app)?.id);
  const isUndisturbed = run.untilNext('sessionClosed', 'crashed', 'failedOver');
  return () => run.isUp(app) && isUndisturbed() && isLatest();
}

/** A try begins with the run, and again with each `like` command. */
const getTryStartId = (run: Context): number =>
  run.last('commandGiven', ({ data }) => data.command.do === 'like')?.id ?? 0;

export function getCommitsOfTry(run: Context): readonly Entry<'rowCommitted'>[] {
  const startId = getTryStartId(run);
  return run
    .all('rowCommitted')
    .slice(-LOOKBACK)
    .filter((commit) => commit.id > startId && isLikeCommit(commit));
}

/** The latest accesses to a job's row, or to the counter in this try. */
export function getAccesses(run: Context, table: TableName, itemId?: number): readonly RowAccess[] {
  const startId = itemId === undefined ? getTryStartId(run) : 0;
  const entries = (itemId === undefined ? run : run.ofJob(itemId)).all('statementExecuted').slice(-LOOKBACK);
  const rows = entries
    .filter(({ id }) => id > startId)
    .reduce<readonly RowHistory[]>((earlier, access) => recordAccess(earlier, access), []);
  return rows.find((row) => row.table === table)?.accesses ?? [];
}

/** Every step by hand is told, and so is the first race. Later ones repeat it, so they don't slow the run down. */
export function getPriority(run: Context, itemId?: number): Priority {
  const { byHand, task, apps } = run.view.parameters;
  // With emails, the slow motion is kept for them and for the aborts.
  if (!byHand && sendsEmails(run.view.parameters)) return Priority.Normal;
  if (byHand || (task === 'count' && getCommitsOfTry(run).length < apps)) return Priority.Key;
  return itemId === 1 ? Priority.High : Priority.Normal;
}
