import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Fold, Micros } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld, worlds } from '#worlds/registry/worlds.ts';
import { lawOptions } from '../../support/generatedScenario.ts';
import { arbitraryUserRun } from './userRuns.ts';

/** The text and lists that the page derives from a run's folds at one instant. */
function getDisplayedData(world: World, scenario: Scenario, run: Instant): unknown {
  const figures = new Map(
    world.metrics.flatMap((one) =>
      one.getValues(run.fold(one), run.nowMicros).map((figure) => [figure.id, figure] as const),
    ),
  );
  return {
    headline: world.headline(scenario.headline ?? '', figures),
    places: world.metrics.flatMap((one) => one.jobPlaces?.(run.view, run.fold(one)) ?? []),
    bands: world.metrics.flatMap((one) => one.bands?.(run.fold(one)) ?? []),
    promises: world.checkers.map((one) => one.verdict(run.fold(one), { atMicros: run.nowMicros, view: run.view })),
  };
}
type Instant = {
  readonly nowMicros: Micros;
  readonly view: Parameters<NonNullable<Metric['jobPlaces']>>[0];
  // biome-ignore lint/suspicious/noExplicitAny: each fold knows its own state.
  readonly fold: (one: Fold<any>) => any;
};

/** A random playback operation: play, seek, act, undo, redo, swap, restart or open another scenario. */
const arbitraryOperation = fc.oneof(
  { weight: 3, arbitrary: fc.record({ what: fc.constant('play' as const), ms: fc.integer({ min: 16, max: 4_000 }) }) },
  {
    weight: 3,
    arbitrary: fc.record({ what: fc.constant('seek' as const), share: fc.double({ min: 0, max: 1, noNaN: true }) }),
  },
  { weight: 4, arbitrary: fc.record({ what: fc.constant('act' as const), which: fc.nat(99) }) },
  { weight: 1, arbitrary: fc.record({ what: fc.constant('open' as const), which: fc.nat(99) }) },
  fc.record({ what: fc.constantFrom('undo' as const, 'redo' as const, 'swap' as const, 'restart' as const) }),
);

function finishSeek(session: Session): void {
  while (session.getState().pendingSeekMicros !== undefined) session.getState().advance(16, 1_000);
}

describe.each(worlds.map(({ id }) => id))('after any sequence of playback operations, the page of %s', (id) => {
  test('shows the same as for a straight run to that time', async () => {
    const others = catalogue.presets.filter(({ compare }) => compare === undefined);
    await fc.assert(
      fc.property(
        arbitraryUserRun(getWorld(id)!),
        fc.array(arbitraryOperation, { minLength: 4, maxLength: 12 }),
        (scenario, operations) => {
          const session = createSession({
            world: getWorld(id)!,
            scenario: { ...scenario, script: [] },
            worldOf: getWorld,
          });
          for (const one of operations) {
            const state = session.getState();
            if (one.what === 'play') {
              state.play();
              state.advance(one.ms, 10_000);
              session.getState().pause();
            } else if (one.what === 'seek') state.seek(Math.round(one.share * state.untilMicros));
            else if (one.what === 'open') state.open(others[one.which % others.length]!);
            else if (one.what === 'act') {
              const { atMs: _, ...command } = scenario.script[one.which % Math.max(1, scenario.script.length)] ?? {
                atMs: 0,
                do: 'heal',
              };
              state.perform(command);
            } else if (one.what === 'swap') state.swapRunA();
            else state[one.what]();
            finishSeek(session);
            const { world, scenario: current, viewMicros, frame } = session.getState();
            const straight = startRun(getSideScenario(current, 'first'), world);
            straight.runUntil(viewMicros);
            const actual = getDisplayedData(world, current, {
              nowMicros: viewMicros,
              view: frame.view,
              fold: (fold) => frame.fold(fold.id),
            });
            const expected = getDisplayedData(world, current, {
              nowMicros: viewMicros,
              view: straight.view,
              fold: (fold) => straight.foldState(fold.id),
            });
            expect(JSON.stringify(actual)).toBe(JSON.stringify(expected));
          }
        },
      ),
      lawOptions(12, 2),
    );
  });
});
