import { beforeAll, beforeEach, expect, test } from 'vitest';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import { readScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import type { Checked, Scenario } from '#engine/simulation/scenarios/types.ts';
import { loadStepScenario } from '#page/features/lessons/stepRun.ts';
import { hasBet, readBet, saveBet } from '#page/state/bets.ts';
import { getLoadedPreset, getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { openLink } from '#page/state/openLink.ts';
import { hasPlayed } from '#page/state/playedScenarios.ts';
import { writeStored } from '#page/state/storage.ts';
import { catalogue } from '#worlds/registry/library.ts';
import released from './onCallRounds.json' with { type: 'json' };

/* Lockstep 1.12.0 wrote the links and files in `onCallRounds.json`, and hashed their whole traces. */

beforeAll(() => Promise.all(catalogue.worlds.map(({ id }) => loadCatalogue(id))));
beforeEach(() => localStorage.clear());

function unwrap<T>(checked: Checked<T>): T {
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
}

function open({ link, file }: { readonly link?: string | undefined; readonly file?: string | undefined }): Scenario {
  if (link === undefined) return unwrap(readScenarioText(file!, catalogue));
  const { scenario } = unwrap(readLink(link, catalogue));
  expect(openLink(link)).toMatchObject({ value: { scenario } });
  return scenario;
}

function hashTrace(scenario: Scenario): string {
  const { parameters, seed, untilMs } = scenario;
  const world = getLoadedWorld(scenario.world)!;
  const script = toKernelScript(scenario, world);
  const simulation = createSimulation({ world: world.kernel, parameters, seed, script, hash: true });
  simulation.runUntil(msToMicros(untilMs));
  return simulation.hash();
}

test.each(released)('$name of the round of $outage keeps its run', ({ outage, opensAs, hash, ...source }) => {
  const scenario = open(source);
  const preset = getLoadedPreset(outage)!;
  expect(scenario.preset).toBe(outage);
  expect(hashTrace(scenario)).toBe(hash);
  expect(hasBet(scenario)).toBe(opensAs === 'outage' || opensAs === 'ownBet');
  if (opensAs === 'outage') expect(scenario).toEqual(preset);
  else if (opensAs === 'changed') expect(scenario).toEqual({ ...preset, script: scenario.script });
  else expect([scenario.watch, scenario.expects]).toEqual([undefined, undefined]);
});

test('a round can be the second side of a link', () => {
  const compare = (id: string) => open({ link: `#/play?s=naive&vs=${id}&e=7` });
  expect(compare('on-call-square-2017')).toEqual(compare('square-2017'));
});

test('a lesson’s card opens the outage', async () => {
  const own = { preset: 'on-call-aws-2015', seed: 3 };
  expect(unwrap(await loadStepScenario({ preset: own.preset, own }))).toEqual(getLoadedPreset('aws-2015'));
});

test('a played round counts for its outage', () => {
  writeStored('lockstep.playedScenarios', ['on-call-aws-2015']);
  expect(['aws-2015', 'square-2017'].map(hasPlayed)).toEqual([true, false]);
});

test('a bet on an author’s question about a round is kept', () => {
  const story = open(released.find(({ opensAs }) => opensAs === 'ownBet')!);
  saveBet({ ...story, preset: 'on-call-square-2017' }, 1);
  expect(readBet(story)).toBe(1);
});
