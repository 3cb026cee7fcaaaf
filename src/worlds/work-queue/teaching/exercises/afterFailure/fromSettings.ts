import type { GeneratedRule } from '../../../../common/exercises/exercise.ts';
import type { Params } from '../../../model/parameters.ts';
import type { Jitter } from '../../../model/protocol/retries/exponential.ts';

/** Generates the rule that is equivalent to these settings, so that learners can move from sliders to code. */
export function generateRule(settings: Params): GeneratedRule {
  const lines = generateLines(settings);
  return {
    code: `export function afterFailure(failed: Failed): Decision {\n${lines.map((line) => `  ${line}\n`).join('')}}\n`,
    csharp: lines.map(toCSharp),
  };
}

function generateLines(settings: Params): readonly string[] {
  const { retryStrategy, maxAttempts, jitter } = settings;
  const end = maxAttempts > 0 ? [`if (failed.attempt >= ${maxAttempts}) return giveUp();`] : [];
  const byStrategy: { readonly [Id in Params['retryStrategy']]: readonly string[] } = {
    none: ['// These settings lose the job. Your rule can only give it up.', 'return giveUp();'],
    immediate: [...end, 'return retryNow();'],
    requeue: [...end, 'return retryAfter(0);'],
    exponential: [...end, ...backoff(settings)[jitter]],
  };
  return byStrategy[retryStrategy];
}

/** `backoffDelayMs`, as a learner would write it with these numbers. */
function backoff(settings: Params): { readonly [jitter in Jitter]: readonly string[] } {
  const { backoffBaseMs: base, backoffFactor: factor, backoffCapMs: cap } = settings;
  const doublings = settings.backoffMaxDoublings;
  const grown =
    doublings > 0
      ? `${base} * ${factor} ** Math.min(failed.attempt, ${doublings + 1}) * Math.max(1, failed.attempt - ${doublings})`
      : `${base} * ${factor} ** failed.attempt`;
  const wait = `Math.min(${cap}, ${grown})`;
  return {
    none: [`return retryAfter(${wait});`],
    full: [`return retryAfter(${wait} * failed.random);`],
    equal: [`const wait = ${wait};`, 'return retryAfter(wait / 2 + (wait / 2) * failed.random);'],
    decorrelated: [
      `const longest = 3 * Math.max(${base}, failed.waited);`,
      `return retryAfter(Math.min(${cap}, ${base} + (longest - ${base}) * failed.random));`,
    ],
  };
}

/** Replacements that translate the generated lines to C#. */
const CSHARP_REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/([\d.]+) \*\* (failed\.attempt|Math\.min\([^)]*\))/, 'Math.Pow($1, $2)'],
  [/failed\.waited/g, 'item.Waited.TotalMilliseconds'],
  [/failed\./g, ''],
  [/Math\.min/g, 'Math.Min'],
  [/Math\.max/g, 'Math.Max'],
  [/const /, 'var '],
  [/retryAfter\((.*)\);/, 'Decision.RetryAfter(TimeSpan.FromMilliseconds($1));'],
  [/retryNow\(\)/, 'Decision.RetryNow'],
  [/giveUp\(\)/, 'Decision.GiveUp'],
];

const toCSharp = (line: string): string =>
  CSHARP_REPLACEMENTS.reduce((text, [from, to]) => text.replace(from, to), line);
