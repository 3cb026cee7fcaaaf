import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { findUnmetExpectations } from '../../../support/checkedRun.ts';

/** Each line is a set-up with a script and its `expects`. Its name begins with the set-up's: `queue-fix-dlq-on`. */
const checks: readonly { readonly name: string }[] = readFileSync(new URL('checks.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

it.each(checks)('$name meets its expectations', ({ name, ...run }) => {
  const checked = checkScenario({ format: 1, preset: `sandbox-${name.split('-')[0]}`, ...run }, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  expect(checked.value.expects?.length).toBeGreaterThan(0);
  expect(findUnmetExpectations(checked.value, checked.value.seed)).toEqual([]);
});
