import { expect, test } from 'vitest';
import { findWorstHarm } from '#runs/analysis/fixes/summary.ts';
import { library } from '#worlds/registry/library.ts';
import { diagnose, loadCase, summarize } from '../../../support/fixes.ts';

/** By scenario: why no failure fits. The test fails once one does. */
const EXCEPTIONS: { readonly [id: string]: string } = {
  'be-the-dispatcher': 'The user routes the jobs by hand, so they wait only because nobody plays.',
  'who-can-win': 'The user starts the elections by hand, so there is no leader only until they pick a winner.',
};

const sides = library.flatMap(({ preset, compare }) => (compare ? [preset!, `${preset}@second`] : preset!));

test.each(sides)('%s names a failure if it has a harm', (id) => {
  const scenario = loadCase(id);
  const named = diagnose(scenario).map(({ failure, isOnlyPresent }) => failure !== undefined && !isOnlyPresent);
  const hasHarm = findWorstHarm(summarize(scenario)) !== undefined;
  expect(named[0] ?? false).toBe(hasHarm && !(id in EXCEPTIONS));
});
