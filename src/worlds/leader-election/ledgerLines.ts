import { isStale, NO_FENCE, passFence } from './protocol/fence.ts';
import type { Token } from './protocol/messages.ts';
import type { LedgerLine } from './protocol/types.ts';

/** `stale`: accepted although a newer leader's write stood there before. `highest`: the highest token accepted before it. */
export type LookedLine = LedgerLine & { readonly look: 'accepted' | 'refused' | 'stale'; readonly highest: Token };

/** The lines of a ledger with how they look. */
export function lookedLines(ledger: readonly LedgerLine[]): readonly LookedLine[] {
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
