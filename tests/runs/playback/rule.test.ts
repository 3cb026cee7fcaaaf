import { expect, it } from 'vitest';
import { getRecordedDecider } from '#engine/simulation/scenarios/recordedRule.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { decideWith, gradeTestCase } from '#runs/grader/grade.ts';
import { History } from '#runs/playback/history.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import type { RuleVersion } from '#worlds/common/exercises/exercise.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';

const world = getWorld('work-queue')!;
const [outage] = afterFailure.testCases;

/** The outage scenario as run with this version of the rule. */
function runWithRule(version: RuleVersion): Scenario {
  const { scenario } = gradeTestCase(afterFailure, outage!, decideWith(version), {
    world,
    library: catalogue.presets,
  });
  return { ...scenario, code: version.code };
}

/** The hash of a fresh run up to the given time. */
function getFreshHash(scenario: Scenario, micros: number): string {
  const history = new History({
    ...{
      world: world.kernel,
      parameters: scenario.parameters,
      seed: scenario.seed,
      folds: [],
      hash: true,
      now: () => 0,
    },
    ...{ script: toKernelScript(scenario, world), start: scenario.start, decider: getRecordedDecider(scenario) },
  });
  history.advanceTo(micros);
  return history.frontier.hash();
}

const getSessionHash = (session: Session) => session.history().frontier.hash();

it('switches to another rule at the same time, and keeps the previous run as Run A', () => {
  const [before, after] = [runWithRule(afterFailure.starter), runWithRule(afterFailure.solution)];
  const session = createSession({ world, scenario: before, hash: true, now: () => 0 });
  session.getState().seek(12_000_000);
  const hashBefore = getSessionHash(session);
  session.getState().play();
  session.getState().setRule(after.rule!, after.code!);

  expect(session.getState()).toMatchObject({
    viewMicros: 12_000_000,
    playing: true,
    previousRun: { scenario: before },
  });
  expect(session.getState().scenario).toEqual(after);
  expect(getSessionHash(session)).toBe(getFreshHash(after, 12_000_000));
  expect(getSessionHash(session)).not.toBe(hashBefore);

  session.getState().swapRunA();
  expect(session.getState().scenario).toEqual(before);
  expect(getSessionHash(session)).toBe(hashBefore);
});
