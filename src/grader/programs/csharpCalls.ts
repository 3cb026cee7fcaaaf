import { formatMs } from '../../format/duration.ts';
import type { Json } from '../../simulation/kernel/types.ts';
import type { CallOutcome } from '../../simulation/programs/protocol.ts';
import { capitalize } from '../../utils/text.ts';
import { isObject } from '../../utils/values.ts';
import { isCSharp } from '../csharpDetection.ts';
import { type CallRow, isSleep } from './evidence.ts';

/* A tape names its calls as TypeScript does. The evidence about a C# program uses the names of `csharp/host`. */

export type SpelledRow = CallRow & { readonly method?: string; readonly formatNumber?: (value: number) => string };

const CALLS_WITH_TIME_SPAN = ['sleep', 'queue.release', 'queue.extend', 'lock.acquire', 'http.send'];

function getMethod(row: CallRow, sourceLine: string): string {
  // A timeout, a `PeriodicTimer` and a library's delay all reach the host as the same kind of timer.
  if (isSleep(row)) return sourceLine.includes('Task.Delay') ? 'Task.Delay' : 'timer';
  if (row.text === 'lock.acquire') return 'TryAcquireAsync';
  return `${capitalize(row.text.split('.').at(-1)!)}Async`;
}

function spellOutcome({ value, error }: CallOutcome): CallOutcome {
  const properties = isObject(value) && Object.entries(value).map(([name, field]) => [capitalize(name), field]);
  return {
    value: properties ? (Object.fromEntries(properties) as Json) : value,
    error: error?.name === 'Timeout' ? { ...error, name: 'TimeoutException' } : error,
  };
}

export function spellInLanguageOf(code: string, rows: readonly CallRow[]): readonly SpelledRow[] {
  if (!isCSharp(code)) return rows;
  const sourceLines = code.split('\n');
  return rows.map((row) => {
    if (row.kind === 'exited') return { ...row, text: row.text.replace(/^exit\(/, 'Environment.Exit(') };
    if (row.kind !== 'call') return row;
    const [line = 0] = row.lines;
    return {
      ...row,
      method: getMethod(row, sourceLines[line - 1] ?? ''),
      formatNumber: CALLS_WITH_TIME_SPAN.includes(row.text) ? formatMs : undefined,
      outcome: row.outcome && spellOutcome(row.outcome),
    };
  });
}
