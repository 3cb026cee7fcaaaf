import type { RawSpan } from './spanFormats.ts';
import { hasOperation } from './spans.ts';

/** OTLP numbers the kinds server and client. */
const REMOTE_KIND = /^(?:producer|consumer|server|client|2|3)$/;

const getDuration = ({ startMs, endMs }: RawSpan): number => endMs - startMs;

/** Groups by consumer span the local children that outlast it, in order. */
function findWork(spans: readonly RawSpan[]): ReadonlyMap<RawSpan, readonly RawSpan[]> {
  const receipts = new Map(
    spans
      .filter((span) => span.kind === 'consumer' && span.id !== '' && !hasOperation(span))
      .map((span) => [span.id, span]),
  );
  const work = new Map<RawSpan, RawSpan[]>();
  for (const child of spans.toSorted((a, b) => a.startMs - b.startMs)) {
    const receipt = REMOTE_KIND.test(child.kind) ? undefined : receipts.get(child.parentId);
    if (receipt === undefined || !(child.endMs > receipt.endMs && getDuration(child) >= getDuration(receipt))) continue;
    if (!work.has(receipt)) work.set(receipt, []);
    work.get(receipt)!.push(child);
  }
  return work;
}

/**
 * Brave's consumer span only marks the receipt; the work and its error are in a child, `on-message`. Turns such a child
 * into the consumer span. The spans that it replaces become undefined.
 */
export function promoteChildWork(spans: readonly RawSpan[]): readonly (RawSpan | undefined)[] {
  const replaced = new Map<RawSpan, RawSpan | undefined>();
  for (const [receipt, children] of findWork(spans)) {
    replaced.set(receipt, undefined);
    let previous: RawSpan | undefined;
    for (const child of children) {
      const { id, endMs, isError, statusMessage, events } = child;
      const before = previous && replaced.get(previous);
      // A poll without a sender may hold many messages. Otherwise only a failure is followed by another attempt.
      const isSameAttempt = before !== undefined && receipt.parentId !== '' && !before.isError;
      if (isSameAttempt) replaced.set(previous!, undefined);
      const startMs = isSameAttempt ? before.startMs : child.startMs;
      replaced.set(child, {
        ...receipt,
        ...((isError || !receipt.isError) && { isError, statusMessage, events }),
        id,
        startMs,
        endMs: Math.max(endMs, isSameAttempt ? before.endMs : endMs),
      });
      previous = child;
    }
  }
  return spans.map((span) => (replaced.has(span) ? replaced.get(span) : span));
}
