import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DOTNET_REQUIREMENT, NODE_REQUIREMENT } from '#common/package/requirements.ts';
import { getPreparationSteps } from '#engine/curriculum/facilitating.ts';
import type { Step } from '#engine/curriculum/step.ts';
import { engines } from '../package.json';

/** A version that a text asks for, however it is worded. */
const REQUIREMENT = /(?:Node|\.NET|SDK)(?: SDK)? [\d., ]+ or (?:newer|later|\d+)/g;

const listRequirements = (text: string) => new Set(text.match(REQUIREMENT));

test('the Node version is that of `engines`', () => {
  expect(engines.node).toBe(`>=${NODE_REQUIREMENT.match(/\d+/)}`);
});

test.each([
  { steps: [{ kind: 'program', task: 'build' }], expected: [NODE_REQUIREMENT, DOTNET_REQUIREMENT] },
  { steps: [{ kind: 'code' }], expected: [NODE_REQUIREMENT, DOTNET_REQUIREMENT] },
  { steps: [{ kind: 'program', task: 'watch' }], expected: [] },
])('the run sheet asks for what its steps need: $expected', ({ steps, expected }) => {
  const text = getPreparationSteps(steps as Step[], { language: 'csharp' }).join('\n');
  expect(listRequirements(text)).toEqual(new Set(expected));
});

test.each([
  { path: 'README.md', expected: [NODE_REQUIREMENT] },
  { path: 'docs/installing.md', expected: [] },
  { path: 'docs/workshops.md', expected: [] },
  { path: 'docs/csharp/README.md', expected: [DOTNET_REQUIREMENT] },
  { path: 'examples/readme/coordinator.md', expected: [NODE_REQUIREMENT] },
  { path: 'examples/readme/worker.md', expected: [NODE_REQUIREMENT] },
  { path: 'examples/readme/csharp.md', expected: [DOTNET_REQUIREMENT] },
])('$path asks for the run sheet’s versions', ({ path, expected }) => {
  expect(listRequirements(readFileSync(path, 'utf8'))).toEqual(new Set(expected));
});
