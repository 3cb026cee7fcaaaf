import { describe, expect, test } from 'vitest';
import { draw } from '#engine/simulation/kernel/random.ts';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import type { Json, Parameters } from '#engine/simulation/kernel/types.ts';
import { faultTimes } from '#engine/simulation/scenarios/faultTimes.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { checkParameter, getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { worlds } from '#worlds/registry/worlds.ts';

const durationParameters = (world: World) =>
  world.parameters.flatMap((one) => (one.kind === 'number' && one.unit === 'ms' ? [one] : []));

const numericParameters = (world: World) => world.parameters.flatMap((one) => (one.kind === 'number' ? [one] : []));

function withDurations(
  world: World,
  value: (one: ReturnType<typeof durationParameters>[number]) => number,
): Parameters {
  const changed: { [name: string]: Json } = { ...getDefaultParameters(world) };
  for (const one of durationParameters(world)) changed[one.name] = value(one);
  return changed;
}

/** Extreme values that no slider produces, but a link or file can contain. */
function extremeValues({ min, max, step }: ReturnType<typeof numericParameters>[number]): readonly number[] {
  const tiny = [5e-324, 1e-310, 2.3e-308, 1e-200, 1e-12, 1e-7, 1e-4];
  const besideTheEnds = tiny.flatMap((one) => [min + one, max - one, max + one]);
  const manyDigits = [0.1 + 0.2, min + (max - min) / 3, step / 7, max * (1 - 2 ** -53)];
  return [...new Set([...tiny, ...besideTheEnds, ...manyDigits, -5e-324, 1e308, Number.MAX_VALUE])];
}

describe.each(worlds.map((world) => [world.id, world] as const))('%s', (_, world) => {
  test('rejects durations between zero and one millisecond', () => {
    for (const one of durationParameters(world)) {
      for (const value of [0.0001, 0.1, 0.999])
        expect(checkParameter(one, value).ok, `${one.name} ${value}`).toBe(false);
      for (const value of [one.min, one.max, one.default]) expect(checkParameter(one, value).ok, one.name).toBe(true);
    }
  });

  test('advances time with all durations at their minimum, for every choice', () => {
    const busy = { arrivalRatePerSecond: 200, faultIntervalMs: 0 };
    const shortest = { ...withDurations(world, (one) => one.min), ...busy };
    const choices = world.parameters.flatMap((one) =>
      one.kind === 'choice' ? one.choices.map(({ value }) => ({ [one.name]: value })) : [],
    );
    for (const choice of choices) {
      const parameters = { ...shortest, ...choice };
      const run = createSimulation({ world: world.kernel, parameters, seed: 1, script: [] });
      let instantMicros = 0;
      let events = 0;
      let mostEvents = 0;
      for (let n = 0; n < 5_000 && run.step(); n++) {
        events = run.lastEventMicros === instantMicros ? events + 1 : 1;
        instantMicros = run.lastEventMicros;
        mostEvents = Math.max(mostEvents, events);
      }
      expect(mostEvents, JSON.stringify(choice)).toBeLessThan(2_000);
    }
  });

  test('either rejects an extreme parameter value or runs with it', () => {
    let draws = 0;
    const pick = <T>(from: readonly T[]): T => from[Math.floor(draw(1, world.id, draws++) * from.length)]!;
    for (const one of numericParameters(world)) {
      for (const value of extremeValues(one)) {
        const checked = checkParameter(one, value);
        if (!checked.ok) {
          expect(checked.problem.sentence).toMatch(/ is .+: expected .+ from .+ to /);
          continue;
        }
        const choices = world.parameters.flatMap((other) =>
          other.kind === 'choice' ? [[other.name, pick(other.choices).value]] : [],
        );
        const parameters = {
          ...getDefaultParameters(world),
          ...Object.fromEntries(choices),
          [one.name]: checked.value,
        };
        const run = createSimulation({ world: world.kernel, parameters, seed: draws, script: [] });
        expect(() => {
          for (let n = 0; n < 100 && run.step(); n++);
        }, `${one.name} ${value}`).not.toThrow();
      }
    }
  });

  test('bounds the number of random faults at any interval', () => {
    const parameters = { ...withDurations(world, (one) => one.max), faultIntervalMs: 1 };
    expect(world.randomFaults?.(parameters, 1).length ?? 0).toBeLessThan(10_000);
  });
});

test('random faults have distinct times and are capped at 2,000', () => {
  const times = [...faultTimes(1, 300, 3_600_000, () => 0)];
  expect(new Set(times).size).toBe(2_000);
});

test.each([
  ['s=elect&set=faultIntervalMs:0.1', 'faultIntervalMs is 0.1: expected 0, or a number from 1 to 60000 (1 min)'],
  [
    's=naive&r=3&set=arrivalRatePerSecond:1e-310',
    'arrivalRatePerSecond is 1e-310: expected 0, or a number from 0.000001 to 200',
  ],
])('links enforce parameter ranges too: %s', (query, expected) => {
  const opened = readLink(`#/play?${query}&e=5`, catalogue);
  expect(opened.ok ? '' : opened.problem.sentence).toBe(`the link's set: parameter ${expected}`);
});
