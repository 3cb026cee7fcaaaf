import type { EntryIndex } from '#engine/narration/entryIndex.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { DATABASE } from '../model/protocol/constants.ts';
import type { Entry, SharedState } from '../model/types.ts';

/* Looks up what became of an app's attempts to commit a like. */

type Commit = Entry<'rowCommitted'>;
type Failover = Entry<'failedOver'>;
type Entries = Pick<EntryIndex<SharedState>, 'last'>;

export const isLikeCommit = ({ data }: Commit): boolean => data.table === 'counters';

/** Whether the database refused an update of the counter, so that the app has to read it again. */
export const isAbort = ({ data: { statement, result } }: Entry<'statementExecuted'>): boolean =>
  statement.kind === 'update' &&
  statement.table === 'counters' &&
  (result.status === 'error' || (result.status === 'ok' && !result.row));

/** A replica applies commits in order, so the dropped ones are the app's latest. */
export const countDroppedCommits = ({ data }: Failover, app: Address): number =>
  data.dropped.filter(({ by }) => by === app).length;

/** The dropped commits for which the primary had already sent its reply. */
export const countConfirmedLosses = ({ data }: Failover): number => data.dropped.filter(({ isHeld }) => !isHeld).length;

function findPreviousStep(app: Address, beforeId: number, run: Entries) {
  return run.last(['likeStarted', 'rowCommitted', 'failedOver', 'diskWiped'], (entry) => {
    if (entry.id >= beforeId) return false;
    if (entry.kind === 'rowCommitted') return entry.data.by === app && isLikeCommit(entry);
    return entry.address === (entry.kind === 'likeStarted' ? app : DATABASE);
  });
}

/** The latest earlier commit of the same like that neither a failover nor a wiped disk has removed. */
export function findEarlierCommit(commit: Commit, run: Entries): Commit | undefined {
  if (!isLikeCommit(commit)) return undefined;
  const { by } = commit.data;
  let droppedCount = 0;
  let step = findPreviousStep(by, commit.id, run);
  while (step?.kind === 'failedOver' || step?.kind === 'rowCommitted') {
    if (step.kind === 'failedOver') droppedCount += countDroppedCommits(step, by);
    else if (droppedCount === 0) return step;
    else droppedCount--;
    step = findPreviousStep(by, step.id, run);
  }
  return undefined;
}
