import type { CodeError } from '../ruleCodeError.ts';

/* The engine says only that a line is wrong. If that line is C#, these say what to write instead. */

const TYPE = String.raw`(?:int|long|double|float|bool|string|[A-Z]\w*(?:<[^=]+>)?)(?:\[\]|\?)?`;

/** `$1` and `$2` are the pattern's groups. The first match counts. */
const CSHARP_HABITS: readonly (readonly [pattern: RegExp, advice: string])[] = [
  [/\bcatch\b.*\bwhen\s*\(/, '`catch (error)`, and test `error.name` in an `if`'],
  [/\bcatch\s*\(\s*[\w.]+\s+(\w+)\s*\)/, '`catch ($1)`, without a type; `$1.name` says which error it is'],
  [/\bforeach\s*\(\s*\S+\s+(\w+)\s+in\s+([\w.]+)/, '`for (const $1 of $2)`'],
  [/\basync\s+(?:Task\S*|void)\s+(\w+)/, '`async function $1(…)`, with any types after their names'],
  [new RegExp(String.raw`\bconst\s+${TYPE}\s+(\w+)\s*=`), '`const $1`, without the type'],
  [new RegExp(String.raw`(?:^|[;({])\s*${TYPE}\s+(\w+)\s*[=;]`), '`let $1`, without the type'],
  [new RegExp(String.raw`[(,]\s*${TYPE}\s+(\w+)\s*[,)]`), 'just `$1` for the parameter, or its type after a colon'],
  [/\busing\s*(?:\(|var\b)/, '`const`, and clean up in `try { … } finally { … }`'],
  [/\bthrow\s*;/, '`throw error;`'],
  [/\$"/, "`'text ' + value` instead of an interpolated string"],
  [/\bis\s+not\s+null\b/, '`!== null`'],
  [/\bis\s+null\b/, '`=== null`'],
  [/(\w+)\s+is\s+(\w+?)(?:Exception)?\b/, "`$1.name === '$2'`"],
  [/\((?:int|long)\)/, '`Math.trunc(…)` instead of a cast'],
  [/\b(?:Task\.Delay|Thread\.Sleep)\b/, '`await sleep(ms)`'],
  [/\bTask\.WhenAll\b/, '`Promise.all([a, b])`'],
  [/\bTask\.WhenAny\b/, '`Promise.race([a, b])`'],
  [/\bTask\.Run\b|^\s*_\s*=[^=>]/, '`void work()` to start an async function in the background'],
  [/\bConsole\.Write/, '`console.log(…)`'],
  [/\bTimeSpan\b/, 'a duration in milliseconds, such as `5_000`'],
  [/\b(?:DateTime(?:Offset)?|Stopwatch)\b/, '`performance.now()` or `Date.now()`, which count milliseconds'],
  [/\bRandom\b/, '`Math.random()`, which is at least 0 and below 1'],
  [/\bGuid\b/, '`crypto.randomUUID()`'],
  [/\bCancellationToken|\.Cancel\(/, '`new AbortController()`, which has `abort()` and `signal.aborted`'],
  [/\bEnvironment\.(?:Exit|FailFast)\b/, '`process.exit(1)`'],
  [/\bnew\s+\w*Exception\b/, '`new Error(…)`'],
  [/\bnew\s+(?:List|Queue)\b/, '`[]`, which has `push` and `shift`'],
  [/\bnew\s+Dictionary\b/, '`new Map()`'],
  [/\bnew\s+HashSet\b/, '`new Set()`'],
  [/\bMath\.[A-Z][a-z]/, 'the functions of `Math` in lower case, such as `Math.min` and `Math.pow`'],
  [/\.Add\(/, '`push` for an array, `add` for a Set, and `set` for a Map'],
  [/\.Contains(?:Key)?\(/, '`includes` for an array, and `has` for a Set or Map'],
  [/\.ToString\(/, '`String(value)`'],
  [/\.ConfigureAwait\(/, 'just `await`, without `ConfigureAwait`'],
];

/** Comments and the contents of strings may say anything. */
const stripText = (line: string): string => line.replace(/(["'`])(?:\\.|(?!\1)[^\\])*\1|\/\/.*/g, '$1$1');

const MAX_LINE_LENGTH = 300;

function findAdvice(sentence: string, line: string): string | undefined {
  if (/not extensible|read-only/.test(sentence) && /\b(?:globalThis|prototype|Math|console)\b/.test(line))
    return 'You can’t change global objects, because processes don’t share memory. Declare your own variable instead.';
  const [, error, type] = /(\w+) instanceof (\w+)/.exec(line) ?? [];
  if (sentence === `${type} is not defined.`)
    return `These errors don’t have their own classes, so check the name instead: \`${error}.name === '${type}'\`.`;
  // Our own sentences are precise already.
  if (/^There is no |^In TypeScript|`await` missing/.test(sentence)) return undefined;
  for (const [pattern, advice] of CSHARP_HABITS) {
    const groups = pattern.exec(line);
    if (groups) return `In TypeScript, write ${advice.replace(/\$(\d)/g, (_, index) => groups[index]!)}.`;
  }
  return undefined;
}

/** Returns a better sentence than the parser's or the engine's, if the line shows a known habit. */
export function explainHabit({ sentence, line }: CodeError, code: string): string | undefined {
  const text = line === undefined ? '' : (code.split('\n')[line - 1] ?? '');
  return findAdvice(sentence, stripText(text.slice(0, MAX_LINE_LENGTH)));
}
