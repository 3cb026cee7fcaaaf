import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type CaptionWindow, getCaptionWindows, joinWindows } from '#engine/narration/captionWindow.ts';
import type { Caption } from '#engine/narration/types.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { WindowNarrator } from '#runs/analysis/windowNarrator.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { lawOptions } from '../../support/generatedScenario.ts';
import { SETUP_IDS } from '../../support/playground/driver.ts';
import { findFalseCaptions } from './findFalseCaptions.ts';
import { arbitraryPlaygroundSteps, createPlaygroundPlayer } from './playgroundRuns.ts';

const createNarrator = (scenario: Scenario) => new WindowNarrator(scenario, getWorld(scenario.world)!);

const getWindowAt = (scenario: Scenario, ms: number, speed = scenario.speed): CaptionWindow =>
  getCaptionWindows(scenario, speed, msToMicros(ms))[0]!;

function narrateWindow(narrator: WindowNarrator, scenario: Scenario, window: CaptionWindow): readonly Caption[] {
  for (;;) {
    const captions = narrator.narrate(scenario, window);
    if (captions !== undefined) return captions;
  }
}

/** The captions of all windows, each ending where the next replaces it. */
function narrateRun(scenario: Scenario, speed: number): readonly Caption[] {
  const narrator = createNarrator(scenario);
  let captions: readonly Caption[] = [];
  for (let ms = scenario.opensAtMs ?? 0; ms < scenario.untilMs;) {
    const window = getWindowAt(scenario, ms, speed);
    captions = joinWindows(captions, narrateWindow(narrator, scenario, window), speed);
    ms = microsToMs(window.toMicros);
  }
  return captions.map((caption, index) => ({
    ...caption,
    untilMs: Math.min(caption.untilMs, captions[index + 1]?.atMs ?? Number.POSITIVE_INFINITY),
  }));
}

describe.each(SETUP_IDS)('under random playground actions in %s', (id) => {
  const play = createPlaygroundPlayer(id);

  test('every caption is true while it is on screen, each fault is answered at once, and no setting is repeated', async () => {
    await fc.assert(
      fc.property(arbitraryPlaygroundSteps, fc.constantFrom(0.5, 1, 1, 5), (steps, factor) => {
        const { scenario } = play(steps).getState();
        const captions = narrateRun(scenario, scenario.speed * factor);
        expect(findFalseCaptions(scenario, captions)).toEqual([]);
        const unanswered = scenario.script.filter(
          (entry) => entry.do !== 'set' && !captions.some(({ isKey, atMs }) => isKey && atMs === entry.atMs),
        );
        expect(unanswered).toEqual([]);
        expect(captions.filter(({ ruleId }) => ruleId === 'parameterChanged')).toEqual([]);
      }),
      lawOptions(5),
    );
  });

  test('normal work has no caption', () => {
    const { scenario } = play([]).getState();
    expect(narrateRun(scenario, scenario.speed)).toEqual([]);
  });

  test('a window has the same captions after actions, Undo and rewinds as in a fresh narrator', async () => {
    await fc.assert(
      fc.property(arbitraryPlaygroundSteps, (steps) => {
        const { scenario } = play(steps).getState();
        const { script } = scenario;
        const narrator = createNarrator(scenario);
        const lastMs = script.at(-1)?.atMs ?? scenario.untilMs;
        const visits = [
          { entryCount: 0, atMs: lastMs },
          ...script.map(({ atMs }, index) => ({ entryCount: index + 1, atMs })).slice(-3),
          { entryCount: 2, atMs: lastMs },
          { entryCount: script.length, atMs: scenario.opensAtMs! },
          { entryCount: script.length, atMs: lastMs },
        ];
        for (const { entryCount, atMs } of visits) {
          const run = { ...scenario, script: script.slice(0, entryCount) };
          const window = getWindowAt(run, atMs);
          expect(narrateWindow(narrator, run, window)).toEqual(narrateWindow(createNarrator(run), run, window));
        }
      }),
      lawOptions(2),
    );
  });
});
