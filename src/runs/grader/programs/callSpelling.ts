import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { isObject } from '#common/utils/values.ts';
import type { Json } from '#engine/simulation/kernel/types.ts';
import type { CallOutcome } from '#engine/simulation/programs/protocol.ts';
import { isCSharp } from '../csharpDetection.ts';
import { type CallRow, isSleep } from './evidence.ts';
import { spellRaftInCSharp } from './raftSpelling.ts';

/* A tape names its calls as TypeScript does, and every timer `sleep`. The evidence uses the names in the learner's code. */

export type SpelledRow = CallRow & { readonly method?: string; readonly formatNumber?: (value: number) => string };

const CALLS_WITH_TIME_SPAN = ['sleep', 'queue.release', 'queue.extend', 'lock.acquire', 'http.send'];

const TYPESCRIPT_TIMERS = /\b(?:sleep|setTimeout|setInterval|setImmediate|AbortSignal\.timeout)(?=\s*\()/g;
const CSHARP_TIMERS =
  /\b(?:Task\.Delay|PeriodicTimer|CancellationTokenSource|CancelAfter|WaitAsync|CreateTimer)(?=\s*\()/g;
const COMMENTS_AND_STRINGS = /\/\/.*|\/\*[\s\S]*?\*\/|(["'`])(?:\\.|(?!\1)[^\\\n])*\1/g;
/** For a line with several kinds of timer, or none, as when a library starts it. */
const UNKNOWN_TIMER = 'timer';

/** The further lines of the call that `text` begins with, counted from its first, without the bodies of callbacks. */
function listContinuationLines(text: string): ReadonlySet<number> {
  const lines = new Set<number>();
  let [line, parentheses, braces] = [0, 0, 0];
  for (const character of text) {
    if (character === '\n') line++;
    else if (character === '{') braces++;
    else if (character === '}') braces--;
    else if (character === '(') parentheses++;
    else if (character === ')') parentheses--;
    if (braces === 0 && line > 0) lines.add(line);
    if (character === ')' && parentheses === 0) break;
  }
  return lines;
}

/** By line. QuickJS reports a call in the line of its last computed argument, such as `}, ttlMs / 3);`. */
function getTimerNames(code: string, timers: RegExp): ReadonlyMap<number, string> {
  const bare = code.replace(COMMENTS_AND_STRINGS, (text) => text.replace(/./g, ' '));
  const starts = new Map<number, string>();
  const continuations = new Map<number, string>();
  for (const { 0: name, index } of bare.matchAll(timers)) {
    const line = bare.slice(0, index).split('\n').length;
    starts.set(line, (starts.get(line) ?? name) === name ? name : UNKNOWN_TIMER);
    for (const offset of listContinuationLines(bare.slice(index))) continuations.set(line + offset, name);
  }
  return new Map([...continuations, ...starts]);
}

function getCSharpMethod(row: CallRow): string {
  if (row.text === 'lock.acquire') return 'TryAcquireAsync';
  return `${capitalize(row.text.split('.').at(-1)!)}Async`;
}

/** A timer that runs beside the code, unlike a delay that the code awaits. */
export const isBackgroundTimer = (row: SpelledRow): boolean =>
  isSleep(row) && !['sleep', 'Task.Delay'].includes(row.method ?? row.text);

function spellOutcome({ value, error }: CallOutcome): CallOutcome {
  const properties = isObject(value) && Object.entries(value).map(([name, field]) => [capitalize(name), field]);
  return {
    value: properties ? (Object.fromEntries(properties) as Json) : value,
    error: error?.name === 'Timeout' ? { ...error, name: 'TimeoutException' } : error,
  };
}

export function spellInLanguageOf(code: string, rows: readonly CallRow[]): readonly SpelledRow[] {
  if (code === '') return rows;
  const isTypeScript = !isCSharp(code);
  const timerNames = getTimerNames(code, isTypeScript ? TYPESCRIPT_TIMERS : CSHARP_TIMERS);
  const getTimerName = ({ lines: [line = 0] }: CallRow): string => timerNames.get(line) ?? UNKNOWN_TIMER;
  if (isTypeScript) return rows.map((row) => (isSleep(row) ? { ...row, method: getTimerName(row) } : row));
  return rows.map((row) => {
    if (row.kind === 'exited') return { ...row, text: row.text.replace(/^exit\(/, 'Environment.Exit(') };
    if (row.notice) return { ...row, notice: { ...row.notice, title: spellRaftInCSharp(row.notice.title) } };
    if (row.kind !== 'call') return row;
    return {
      ...row,
      method: isSleep(row) ? getTimerName(row) : getCSharpMethod(row),
      formatNumber: CALLS_WITH_TIME_SPAN.includes(row.text) ? formatMs : undefined,
      outcome: row.outcome && spellOutcome(row.outcome),
    };
  });
}
