import type { Micros } from '../../../simulation/kernel/types.ts';
import { formatDuration, formatTime } from '../../../ui/index.ts';
import { formatOperation, formatResult } from '../../../worlds/replicated-queue/format.ts';
import type { ClientOperation, OperationEnd } from '../../../worlds/replicated-queue/metrics/operations.ts';
import type { OperationStatus } from '../../../worlds/replicated-queue/operationBars.ts';

/** The mark of an end, beside its colour. */
export const MARKS: { readonly [look in OperationStatus]: string } = { ok: '✓', refused: '✕', unknown: '?', open: '…' };

/** What the marks and colours mean. */
export const LOOKS: readonly { readonly look: OperationStatus; readonly words: string }[] = [
  { look: 'ok', words: 'done' },
  { look: 'refused', words: 'failed: it did not happen' },
  { look: 'unknown', words: 'unknown: it may have happened' },
  { look: 'open', words: 'no answer yet' },
];

const UNKNOWN: Readonly<Record<NonNullable<OperationEnd['because']>, string>> = {
  noAnswer: 'no answer came',
  leadershipLost: 'there was a new leader in the meantime',
  sessionExpired: 'the cluster had forgotten its session',
  clientCrashed: 'the client crashed',
};

/** An operation with all that its client knows at the moment that is looked at. `who`: "Client 1". */
export function operationInWords(
  seen: ClientOperation,
  look: OperationStatus,
  who: string,
  viewMicros: Micros,
): string {
  const { operation, number, invokedMicros, end } = seen;
  const retries = seen.retries.filter(({ atMicros }) => atMicros <= viewMicros).length;
  const again = retries === 0 ? '' : `, sent again ${retries === 1 ? 'once' : `${retries} times`}`;
  const begin = `${who}, request ${number}: ${formatOperation(operation)}. Called at ${formatTime(invokedMicros)}${again}; `;
  if (look === 'open' || end === undefined) {
    return `${begin}no answer yet, after ${formatDuration(viewMicros - invokedMicros)}.`;
  }
  const after = formatDuration(end.atMicros - invokedMicros);
  if (look === 'ok') return `${begin}done after ${after}${formatResult(end.result)}.`;
  if (look === 'refused') return `${begin}refused after ${after}: it did not happen.`;
  return `${begin}given up after ${after}: ${end.because && UNKNOWN[end.because]}. It may have happened.`;
}

/** As short as a bar: "write x = 4", "read x → 4". */
export function shortWords({ operation, end }: ClientOperation, look: OperationStatus): string {
  if (operation.op === 'read' && look === 'ok' && end?.result !== undefined && 'value' in end.result) {
    return `${formatOperation(operation)} → ${end.result.value ?? 'not set'}`;
  }
  return formatOperation(operation);
}
