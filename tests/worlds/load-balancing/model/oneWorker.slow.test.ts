import { expect, it } from 'vitest';
import { explain } from '#runs/analysis/explain.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const world = getWorld('distribution')!;
const preset = catalogue.presets.find(({ preset }) => preset === 'broken-worker')!;
const parameters = { ...preset.parameters, dispatchPolicy: 'twoChoices', workers: 1 };
const scenario = { ...preset, compare: undefined, script: [], untilMs: 10_000, parameters };

it('logs and explains the dispatch of two random choices when there is only one worker', () => {
  const { entries } = recordRunCached(scenario, world);
  const dispatch = entries.findLast(({ data }) => data.policy === 'twoChoices')!;
  expect(world.describeEntry(dispatch)?.text).toContain('no other worker can get jobs');
  const question = {
    about: { kind: 'entry', id: dispatch.id },
    atMicros: 10_000_000,
    knownMicros: 10_000_000,
  } as const;
  const [answer] = explain(scenario, world, question);
  expect(answer?.steps.map(({ text }) => text)).toContain('Worker 1 was the only worker that could get jobs.');
});
