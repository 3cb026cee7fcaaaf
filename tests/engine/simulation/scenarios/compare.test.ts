import { describe, expect, test } from 'vitest';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { areComparable, sideBySide } from '#engine/simulation/scenarios/sideBySide.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';

const preset = (id: string): Scenario => catalogue.presets.find((one) => one.preset === id)!;
const runOf = ({ seed, parameters, script, start }: Scenario) => ({ seed, parameters, script, start });
const counterparts = catalogue.presets.flatMap((one) => (one.pair ?? []).map((id) => [one.preset!, id] as const));

describe('comparing two presets', () => {
  test.each(counterparts)('%s vs %s: each side is the original run, and the link is short', (one, other) => {
    const both = sideBySide(preset(one), preset(other));
    expect(areComparable(preset(one), preset(other))).toBe(true);
    expect(SIDES.map((side) => runOf(getSideScenario(both, side)))).toEqual([runOf(preset(one)), runOf(preset(other))]);
    const checked = checkScenario(both, catalogue);
    expect(checked.ok && checked.value).toEqual(both);
    const link = writeLink(both, {}, catalogue);
    expect(link).toBe(`#/play?s=${one}&vs=${other}&r=${both.seed}&e=7`);
    expect(readLink(link, catalogue)).toMatchObject({ ok: true, value: { scenario: both } });
  });

  test('changes in a link apply to both sides', () => {
    const link = '#/play?s=herd&vs=herd-with-jitter&set=workers:5&do=crash:worker-2@3000';
    const opened = readLink(link, catalogue);
    if (!opened.ok) throw new Error(opened.problem.sentence);
    for (const side of SIDES) {
      const run = getSideScenario(opened.value.scenario, side);
      expect(run.parameters.workers).toBe(5);
      expect(run.script).toContainEqual({ atMs: 3000, do: 'crash', target: 'worker-2' });
    }
    expect(writeLink(opened.value.scenario, {}, catalogue)).toContain('vs=herd-with-jitter');
  });
});

describe('a comparison in a file', () => {
  const errorFor = (second: object): string => {
    const input = { format: 1, preset: 'one-slow-worker', compare: { first: { label: 'One' }, second } };
    const checked = checkScenario(input, catalogue);
    return checked.ok ? 'accepted' : checked.problem.sentence;
  };

  test('expands a side that names a preset', () => {
    const second = { label: 'Other', preset: 'every-fourth-a-video', parameters: { workers: 6 } };
    const checked = checkScenario(
      { format: 1, preset: 'one-slow-worker', compare: { first: { label: 'One' }, second } },
      catalogue,
    );
    if (!checked.ok) throw new Error(checked.problem.sentence);
    const run = getSideScenario(checked.value, 'second');
    expect(run.parameters).toMatchObject({
      workers: 6,
      bigJobEvery: preset('every-fourth-a-video').parameters.bigJobEvery,
    });
    expect(run.script).toEqual(preset('every-fourth-a-video').script);
    expect(getSideScenario(checked.value, 'first').script).toEqual(preset('one-slow-worker').script);
  });

  test.each([
    [{ label: 'x', parameter: {} }, 'compare.second has the unknown key "parameter". Did you mean parameters?'],
    [{}, 'compare.second.label is missing: expected text of 1 to 120 characters'],
    [
      { label: 'x', preset: 'every-forth-a-video' },
      'compare.second: there is no scenario "every-forth-a-video" in the library. Did you mean every-fourth-a-video?',
    ],
    [
      { label: 'x', preset: 'naive' },
      'compare.second: naive has another world or another start: expected a scenario that has the same',
    ],
    [
      { label: 'x', parameters: { workers: 1000 } },
      'compare.second: parameter workers is 1000: expected a whole number from 0 to 100',
    ],
    [
      { label: 'x', parameters: { worker: 3 } },
      'compare.second: there is no parameter "worker" in distribution. Did you mean workers?',
    ],
    [{ label: 'x', seed: -1 }, 'compare.second.seed is -1: expected a whole number from 0 to 4294967295'],
    [
      { label: 'x', script: [{ atMs: 0, do: 'crsh', target: 'worker-1' }] },
      'compare.second: script entry 1: there is no command "crsh". Did you mean crash?',
    ],
  ])('%j', (second, sentence) => {
    expect(errorFor(second)).toBe(sentence);
  });
});
