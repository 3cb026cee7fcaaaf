import { beforeAll, describe, expect, it } from 'vitest';
import { getOptions } from '#engine/curriculum/choice.ts';
import { quotesMetric } from '#engine/curriculum/placeholders.ts';
import { isPlayed } from '#engine/curriculum/step.ts';
import { drawResult } from '#engine/scene/result/drawResult.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getWrongFixScenario } from '#page/features/lessons/stepRun.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import type { VerdictRule } from '#page/state/runProgress.ts';
import { facts } from '#worlds/leader-election/outcome.ts';
import { tolerateASlowClock } from '#worlds/leader-election/teaching/choices.ts';
import { verdicts } from '#worlds/leader-election/teaching/verdicts.ts';
import { STAGES } from '../../support/legibleResult.ts';
import { openSession } from '../../support/librarySession.ts';
import { getStill } from '../../support/stills.ts';
import { getPreset, getPresetWorld } from './support/library.ts';
import { findPreset } from './support/playToVerdict.ts';
import { render, workshops } from './support/workshops.ts';

const WORLDS = ['leader-election', 'streams'];
/** Long enough for a harm to go on, and too short for a script's next fault. */
const LATER_MS = 4_000;
/** It says that it isn't final, or it is a level at one moment. */
const PROVISIONAL = /so far|and rising|down to|at once/;

beforeAll(() => Promise.all(WORLDS.map((world) => loadCatalogue(world))));

function expectFinal(result: string, scenario: Scenario, rule?: VerdictRule): void {
  if (!quotesMetric(result) || PROVISIONAL.test(result)) return;
  const moment = { ...playToVerdict(getPresetWorld(scenario.preset!), scenario, rule), getPreset: findPreset };
  const session = openSession(moment.scenario);
  session.getState().seek(Math.min(moment.atMicros + msToMicros(LATER_MS), msToMicros(scenario.untilMs)));
  expect(render(result, moment)).toBe(render(result, { ...moment, metrics: session.getState().frame.metrics }));
}

describe.each(workshops.filter(({ lesson }) => WORLDS.includes(lesson.world)))('$lesson.id', ({ steps, content }) => {
  const played = steps.filter(isPlayed);

  it.each(played)('$id reports final numbers, or says that they aren’t', ({ preset, choice }) => {
    const scenario = getPreset(preset);
    expectFinal(content.verdicts[preset]!.result, scenario);
    for (const fix of choice?.wrong ?? [])
      expectFinal(fix.result, getWrongFixScenario(scenario, fix), { when: [fix.failsWhen] });
  });

  it('marks no wrong option by a multiple', () => {
    const options = played.flatMap(({ choice }) => (choice ? getOptions(choice) : []));
    expect(options.filter(({ say }) => /twice as|times as|more often|double/i.test(say))).toEqual([]);
  });
});

describe('a slow clock', () => {
  it('reports the whole overlap, and its duplicates', () => {
    const { result, say, evidence } = verdicts.drift!;
    const { still, moment } = getStill(facts, { scenario: getPreset('drift'), evidence });
    expect(render(`${result} ${say}`, { ...moment, getPreset: findPreset })).toMatch(/2\.94\ss .* 4\sjobs/);
    expect(drawResult({ ...still, ...STAGES[0]! }).headline).toMatch(/for 2\.94\ss\.$/);
  });

  it('draws a wrong fix below that whole overlap', () => {
    const [fix] = tolerateASlowClock.wrong;
    const scenario = getWrongFixScenario(getPreset('drift-long-lease'), fix);
    const { still } = getStill(facts, { scenario, evidence: fix.evidence, rule: { when: [fix.failsWhen] } });
    const overlaps = still.runs.map((run) => run.facts.find(({ kind }) => kind === 'twoLeaders')?.label);
    expect(overlaps).toEqual(['two leaders for 2.94 s', 'two leaders for 1.93 s']);
  });
});
