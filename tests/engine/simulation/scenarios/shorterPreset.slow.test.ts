import { expect, test } from 'vitest';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { writeLink } from '#engine/simulation/scenarios/linkPacking.ts';
import { endingAt } from '#engine/simulation/scenarios/scenario.ts';
import { checkScenario, recheckScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';

function unwrap<T>(checked: Checked<T>): T {
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
}

const openFile = (fields: object) => unwrap(checkScenario({ format: 1, ...fields }, catalogue));
const openLink = (link: string) => unwrap(readLink(link, catalogue)).scenario;

test.each(catalogue.presets)('$preset ends early in the same way by file, link and flag', (preset) => {
  for (const untilMs of [1, Math.floor(preset.untilMs / 2)]) {
    const scenario = openFile({ preset: preset.preset, untilMs });
    for (const side of SIDES)
      expect(getSideScenario(scenario, side).script).toEqual(
        getSideScenario(preset, side).script.filter(({ atMs }) => atMs <= untilMs),
      );
    expect(openLink(`#/play?s=${preset.preset}&until=${untilMs}`)).toEqual(scenario);
    expect(unwrap(recheckScenario(endingAt(preset, untilMs), catalogue))).toEqual(scenario);
    expect(openLink(writeLink(scenario, {}, catalogue))).toEqual(scenario);
  }
});

test('a compared preset ends early too', () => {
  const compare = { first: { label: 'A' }, second: { label: 'B', preset: 'worker-dies' } };
  for (const scenario of [
    openFile({ preset: 'poison', untilMs: 1, compare }),
    openLink('#/play?s=poison&vs=worker-dies&until=1'),
  ])
    expect(getSideScenario(scenario, 'second')).toMatchObject({ untilMs: 1, script: [] });
});

test('what the user wrote after the end is refused, and not dropped', () => {
  const script = [{ atMs: 9_000, do: 'crash', target: 'worker-1' }];
  const compare = { first: { label: 'A' }, second: { label: 'B', preset: 'worker-dies', script } };
  const refusal = 'is 9000: expected at most 8000';
  for (const fields of [{ script }, { opensAtMs: 9_000 }, { compare }])
    expect(() => openFile({ preset: 'poison', untilMs: 8_000, ...fields })).toThrow(refusal);
  expect(() => openLink('#/play?s=poison&until=8000&do=set:workers=2@9000')).toThrow(refusal);
});
