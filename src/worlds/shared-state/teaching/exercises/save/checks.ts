import { capitalize } from '#common/utils/text.ts';
import { type CheckFailure, formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getCallsUntil, withMistake } from '../../../../common/exercises/ruleCall.ts';
import type { Row } from '../../../model/sql/statement.ts';
import type { SharedState } from '../../../model/types.ts';
import { describeUpdate, type SaveCall } from './mistakes.ts';

/** Each finished update, with the row from which the rule computed it. */
function* getUpdates(run: RecordedRun<SharedState>) {
  const reads = new Map<Address, Row | undefined>();
  for (const { atMicros, data } of getEntriesOfKind(run, 'statementExecuted')) {
    const { by, statement, result } = data;
    if (result.status !== 'ok') continue;
    if (statement.kind === 'select') reads.set(by, result.row);
    if (statement.kind === 'update')
      yield {
        ...result,
        atMicros,
        by,
        app: capitalize(formatAddress(by)),
        where: statement.where,
        read: reads.get(by)!,
      };
  }
}

/** Finds the first update that didn't raise the counter by exactly one. */
export function findMiscount(run: RecordedRun<SharedState>, calls: readonly SaveCall[]): CheckFailure | undefined {
  for (const { atMicros, by, app, where, read, before, row } of getUpdates(run)) {
    if (before === undefined || row === undefined) continue;
    const expected = Number(before.likes) + 1;
    if (row.likes === expected) continue;
    const outcome = `left the counter at ${row.likes} instead of ${expected} ${formatEntryTime({ atMicros })}`;
    const call = getCallsUntil(calls, atMicros).findLast(({ address }) => address === by);
    const mistake = call && describeUpdate(call);
    if (read.likes === before.likes)
      return withMistake({ atMicros, because: `${app} read ${read.likes} likes, and ${outcome}.` }, mistake);
    const cause = 'version' in where ? `version ${where.version} matched` : 'the condition matched';
    const because = `${app} read ${read.likes} likes. Then another app committed ${before.likes}, but ${cause} anyway. So the update ${outcome}.`;
    return withMistake({ atMicros, because }, mistake);
  }
  return undefined;
}

/**
 * Finds the first update whose condition rules out the very row that was read. Any other update fails only after another
 * app's commit, so this check needs no deadline, which a paused app could miss.
 */
export function findEndlessRetry(run: RecordedRun<SharedState>): CheckFailure | undefined {
  for (const { atMicros, app, where, read, row } of getUpdates(run)) {
    const column = Object.keys(where).find((name) => where[name] !== read[name]);
    if (row !== undefined || column === undefined) continue;
    const because = `${app} read ${column} = ${read[column]}, but its update asked for ${column} = ${where[column]} ${formatEntryTime({ atMicros })}. No row matches, so it retries forever.`;
    return { atMicros, because };
  }
  return undefined;
}

export const findUncountedLike = (
  run: RecordedRun<SharedState>,
  calls: readonly SaveCall[],
): CheckFailure | undefined => findMiscount(run, calls) ?? findEndlessRetry(run);
