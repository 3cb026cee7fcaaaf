import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { CheckedRun, findUnmetExpectations } from '../support/checkedRun.ts';

/*
 * What happened in real systems, rebuilt from public reports: one scenario a file. `expects` says what is right there, and
 * `watch` names the report or the paper that says so.
 */
const CASES = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.json'));

function scenarioOf(name: string) {
  const read = readScenarioText(readFileSync(join(import.meta.dirname, name), 'utf8'), catalogue, name);
  if (!read.ok) throw new Error(read.problem.sentence);
  return read.value;
}

test.each(CASES)('%s', (name) => {
  const scenario = scenarioOf(name);
  expect(scenario.expects?.length, 'a case says what is right').toBeGreaterThan(0);
  expect(scenario.watch).toContain('https://');
  expect(findUnmetExpectations(scenario, scenario.seed)).toEqual([]);
});

test('a switch that has broken a promise in a case says that it may', () => {
  const silent = CASES.map(scenarioOf).flatMap((scenario) => {
    const { parameters } = catalogue.worlds.find(({ id }) => id === scenario.world)!;
    const switched = parameters.filter(
      (one) => one.kind === 'boolean' && (scenario.parameters[one.name] ?? one.default) !== one.default,
    );
    return scenario.expects!.flatMap((one) => {
      if (!('promise' in one) || one.is !== 'broken') return [];
      const isFixedBy = (name: string, value: boolean) => {
        const fixed = { ...scenario, parameters: { ...scenario.parameters, [name]: value } };
        return new CheckedRun(fixed).runUntil(scenario.untilMs).verdict(one.promise).kind !== 'broken';
      };
      return switched
        .filter(({ mayBreak = [] }) => !mayBreak.includes(one.promise))
        .filter(({ name, default: usual }) => isFixedBy(name, usual as boolean))
        .map(({ name }) => `${scenario.title}: ${name} breaks ${one.promise}`);
    });
  });
  expect(silent).toEqual([]);
});
