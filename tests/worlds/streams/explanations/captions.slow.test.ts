import { expect, it } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { findFalseCaptions } from '../../../laws/claims/findFalseCaptions.ts';

function narrateLink(link: string) {
  const opened = readLink(`#/play?s=${link}`, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const { scenario } = opened.value;
  return { scenario, captions: narrate(scenario, getWorld('streams')!).captions };
}

it.each([
  'crash-before-commit',
  'rebalance-loop',
  'rolling-deploy',
  'retry-topic',
  'hot-key&do=set:consumers=4@7000&e=5',
  'static-members&do=terminate:consumer-1;forMs=1000@3000,crash:consumer-1@6500&e=5',
])('the present tense ends when the state does in %s', (link) => {
  const { scenario, captions } = narrateLink(link);
  expect(captions.length).toBeGreaterThan(1);
  expect(findFalseCaptions(scenario, captions)).toEqual([]);
});

it('does not count a crashed consumer as present when one is added', () => {
  const { captions } = narrateLink('crash-before-commit&do=crash:consumer-1@3000,set:consumers=3@5000&e=5');
  expect(captions.find(({ atMs }) => atMs === 5_000)?.text).toMatch(/^The number of consumers is set to 3\./);
});
