import { isStale, NO_FENCE, passFence } from './protocol/fence.ts';
import type { Token } from './protocol/messages.ts';
import type { LedgerLine } from './protocol/types.ts';

/**
 * A ledger line with its display status. `stale`: accepted after a newer leader's write. `highest`: the highest token
 * accepted before this line.
 */
export type ClassifiedLedgerLine = LedgerLine & {
  readonly look: 'accepted' | 'refused' | 'stale';
  readonly highest: Token;
};

/** Classifies each ledger line as accepted, refused or stale. */
export function classifyLedgerLines(ledger: readonly LedgerLine[]): readonly ClassifiedLedgerLine[] {
  let fence = NO_FENCE;
  return ledger.map((line) => {
    const { accepted, token, from } = line;
    const highest = fence.token;
    if (!accepted) return { ...line, highest, look: 'refused' };
    const look = isStale(fence, token, from) ? 'stale' : 'accepted';
    fence = passFence(fence, token, from);
    return { ...line, highest, look };
  });
}
