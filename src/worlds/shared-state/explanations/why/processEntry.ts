import type { Address } from '#engine/simulation/kernel/types.ts';
import { isLostUpdate } from '../../model/likeTracker.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import { getDatabase } from '../../model/queries.ts';
import type { History } from './history.ts';

/** The statement that an app is blocked in, or else a lost update that the process has had a part in since the last try. */
export function findProcessEntry(address: Address, run: History) {
  if (getDatabase(run.recorded.end).waiters.some(({ connection }) => connection === address))
    return run.last('statementExecuted', ({ data }) => data.by === address);
  const commit = run.last('rowCommitted', ({ data }) => address === DATABASE || data.by === address);
  return commit && isLostUpdate(commit) && commit.id > (run.last('likeStarted')?.id ?? 0) ? commit : undefined;
}
