import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { linkClass, readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { exportScenario } from '#engine/simulation/scenarios/scenario.ts';
import { readScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { catalogue, library } from '#worlds/registry/library.ts';
import { arbitraryScenario } from '../../../support/arbitraryScenario.ts';

describe('every library scenario', () => {
  test('has a unique kebab-case id', () => {
    const ids = library.map((scenario) => scenario.preset);
    expect(new Set(ids).size).toBe(ids.length);
    for (const id of ids) expect(id).toMatch(/^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/);
  });

  test('has a unique title', () => {
    const titles = library.map(({ title }) => title);
    expect(new Set(titles).size).toBe(titles.length);
  });

  test.each(library.map((scenario) => [scenario.preset, scenario]))('%s passes scenario validation', (id, scenario) => {
    const complete = catalogue.presets.find((preset) => preset.preset === id);
    expect(checkScenario(scenario, catalogue)).toEqual({ ok: true, value: complete });
    expect(checkScenario({ format: 1, preset: id }, catalogue)).toEqual({ ok: true, value: complete });
  });

  test.each(library.map((scenario) => [scenario.preset]))('%s has a link short enough for a QR code', (id) => {
    const scenario = catalogue.presets.find((preset) => preset.preset === id)!;
    const link = writeLink(scenario, {}, catalogue);
    expect(link).toBe(`#/play?s=${id}&r=${scenario.seed}&e=7`);
    expect(linkClass(`https://somewhere.github.io/lockstep/${link}`.length)).toBe('qr');
    expect(readLink(link, catalogue)).toMatchObject({ ok: true, value: { scenario } });
  });
});

describe.each(catalogue.worlds.map((world) => [world.id, world] as const))('%s', (_, world) => {
  test('any scenario round-trips through a file and a link', async () => {
    await fc.assert(
      fc.property(arbitraryScenario(world), (input) => {
        const checked = checkScenario(input, catalogue);
        if (!checked.ok) throw new Error(checked.problem.sentence);
        const scenario = checked.value;
        expect(readScenarioText(exportScenario(scenario, world), catalogue)).toEqual(checked);
        expect(readLink(writeLink(scenario, {}, catalogue), catalogue)).toMatchObject({
          ok: true,
          value: { scenario },
        });
      }),
      { numRuns: 60 },
    );
  });

  test('each parameter has a valid default and a name that ends in its unit', () => {
    for (const parameter of world.parameters) {
      const checked = checkScenario(
        { format: 1, world: world.id, seed: 1, untilMs: 1, parameters: { [parameter.name]: parameter.default } },
        catalogue,
      );
      expect(checked.ok, parameter.name).toBe(true);
      const last = { ms: /Ms$/, perSecond: /PerSecond$/, probability: /(?:Probability|Budget)$/, ppm: /Ppm$/ } as const;
      if (parameter.kind !== 'number' || !(parameter.unit in last)) continue;
      expect(parameter.name).toMatch(last[parameter.unit as keyof typeof last]);
    }
  });
});
