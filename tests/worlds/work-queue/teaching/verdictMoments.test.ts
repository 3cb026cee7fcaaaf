import { expect, it } from 'vitest';
import { narrate } from '#runs/analysis/narrate.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getPreset } from '../../../engine/scene/support.ts';

it('the result of naive stays in the caption when new jobs start to arrive', () => {
  const scenario = getPreset('naive');
  const { atMs: verdictMs } = scenario.script.at(-1)!;
  const { captions } = narrate(scenario, getWorld('work-queue')!);
  const caption = captions.find(({ atMs, untilMs }) => atMs <= verdictMs && verdictMs < untilMs);
  expect(caption?.text).toContain('14 done, 6 lost');
});
