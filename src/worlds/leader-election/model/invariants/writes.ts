import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { STORAGE } from '../protocol/addresses.ts';
import { isStale, passFence } from '../protocol/fence.ts';
import type { LedgerLine } from '../protocol/types.ts';
import type { Entry, View } from '../types.ts';
import { type ElectionInvariantHistory, recordViolation } from './history.ts';

/**
 * Runs when storage's disk changes. Compares each newly accepted write with all earlier ones, including those before a
 * restart or wipe. A write that a crash lost before it reached the disk does not count as accepted.
 */
export function checkLedger(before: ElectionInvariantHistory, entry: Entry, view: View): ElectionInvariantHistory {
  const disk = getProcess(view, STORAGE)?.disk;
  const written = disk?.written ?? 0;
  if (written === before.written) return before;
  let history: ElectionInvariantHistory = { ...before, written };
  for (const line of linesSince(disk?.ledger ?? [], before.written)) {
    if (!line.accepted) continue;
    if (isStale(history.fence, line.token, line.from)) history = recordStaleWrite(history, line, entry);
    history = { ...history, fence: passFence(history.fence, line.token, line.from) };
  }
  return history;
}

/** A wiped disk numbers its lines from 1 again. No line is then newer, and the caller resets `written`. */
function linesSince(ledger: readonly LedgerLine[], written: number): readonly LedgerLine[] {
  return ledger.filter(({ number }) => number > written);
}

function recordStaleWrite(
  history: ElectionInvariantHistory,
  { jobId, token, from }: LedgerLine,
  entry: Entry,
): ElectionInvariantHistory {
  const { fence } = history;
  const accepted = `Storage accepted job ${jobId} from ${formatAddress(from)} with fencing token ${token}`;
  const because =
    token < fence.token
      ? `${accepted} after it had accepted token ${fence.token}.`
      : `${accepted} after ${formatAddress(fence.by!)} had taken over with the same token.`;
  return recordViolation(history, 'noStaleWriteAccepted', { atMicros: entry.atMicros, entryId: entry.id, because });
}
