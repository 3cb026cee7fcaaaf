import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { getMetricValues } from '../../../src/analysis/run.ts';
import type { MetricValue } from '../../../src/simulation/metrics/metric.ts';
import type { Scenario } from '../../../src/simulation/scenarios/types.ts';
import { worldOf, worlds } from '../../../src/worlds/index.ts';
import { catalogue } from '../../../src/worlds/released.ts';
import { lawOptions } from '../../support/generated.ts';
import { FollowedRun } from './followed.ts';
import { follow, HEADLINES, Spells } from './headlines.ts';
import { isMiscounted } from './miscounted.ts';
import { runsOfPeople } from './people.ts';
import { falseBands, falseNodes, falsePlaces, falseSides } from './present.ts';

/** So many events after each thing that somebody does are looked at one by one; between them, every tenth. */
const CLOSE_EVENTS = 60;

const numbersIn = (text: string): number[] => (text.match(/\d+(\.\d+)?/g) ?? []).map(Number);

/** Rounded as it is written: whole, or to a tenth. */
const isSame = (read: number, right: number): boolean =>
  Math.abs(read - right) <= (Number.isInteger(read) ? 0.5001 : 0.0501);

/** What is said and is not so, after each event of a run. */
function falseIn(scenario: Scenario): string[] {
  const world = worldOf(scenario.world)!;
  const run = new FollowedRun(scenario);
  const { truth, simulation } = run;
  const spells = new Spells();
  const found: string[] = [];
  const deeds = scenario.script.map(({ atMs }) => atMs);
  let close = CLOSE_EVENTS;
  for (let event = 0; run.step(scenario.untilMs) && found.length === 0; event++) {
    follow(world.id, truth, spells);
    while (deeds.length > 0 && deeds[0]! <= truth.nowMs) {
      deeds.shift();
      close = CLOSE_EVENTS;
    }
    if (close-- <= 0 && event % 10 > 0) continue;
    const figures = new Map(
      getMetricValues(simulation, world).map((figure): [string, MetricValue] => [figure.id, figure]),
    );
    for (const [id, right] of Object.entries(HEADLINES[world.id]!)) {
      const text = world.headline(id, figures);
      if (isMiscounted(text)) found.push(`headline ${id}: “${text}”`);
      const [read, wanted] = [numbersIn(text), right(truth, spells)];
      const isSo = wanted.every((one, k) => one === undefined || (read[k] !== undefined && isSame(read[k], one)));
      if (!isSo) found.push(`${truth.nowMs} ms, headline ${id}: “${text}”, and right is ${wanted.join(', ')}`);
    }
    for (const look of [falseSides, falseNodes, falsePlaces, falseBands])
      found.push(...look(world, simulation, truth).map((one) => `${truth.nowMs} ms, ${one}`));
  }
  return found;
}

describe.each(worlds.map(({ id }) => id))('what is said of the present in %s', (id) => {
  test('each headline of the library has its own reading', () => {
    const used = catalogue.presets.filter(({ world }) => world === id).map(({ headline }) => headline);
    const known = Object.keys(HEADLINES[id]!);
    expect(used.filter((one) => one !== undefined && !known.includes(one))).toEqual([]);
  });

  test('is so after each event, whatever people do', () => {
    fc.assert(
      fc.property(runsOfPeople(worldOf(id)!), (scenario) => {
        expect(falseIn(scenario)).toEqual([]);
      }),
      lawOptions(10, 1),
    );
  });
});
