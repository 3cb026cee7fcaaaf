import { expect, test } from 'vitest';
import { readParameterText } from '#engine/simulation/scenarios/parameterText.ts';
import { world } from '#worlds/work-queue/world.ts';

const read = (name: string, text: string) =>
  readParameterText(world.parameters.find((parameter) => parameter.name === name)!, text);

test.each([
  ['29%', 0.29],
  ['0.29', 0.29],
  ['0.7%', 0.007],
  ['100 %', 1],
])('a probability written as %s is exactly %d', (text, value) => {
  expect(read('failureProbability', text)).toEqual({ ok: true, value });
});

test.each([
  ['failureProbability', '101%'],
  ['failureProbability', '29'],
  ['failureProbability', '%'],
  ['workers', '200%'],
])('%s=%s is refused', (name, text) => {
  expect(read(name, text).ok).toBe(false);
});
