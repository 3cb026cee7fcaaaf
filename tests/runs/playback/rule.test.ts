import { expect, it } from 'vitest';
import { decideWith, gradeTestCase } from '../../src/grader/grade.ts';
import { History } from '../../src/playback/history.ts';
import { createSession, type Session } from '../../src/playback/session.ts';
import { getRecordedDecider } from '../../src/simulation/scenarios/recordedRule.ts';
import { toKernelScript } from '../../src/simulation/scenarios/scenario.ts';
import type { Scenario } from '../../src/simulation/scenarios/types.ts';
import { catalogue } from '../../src/worlds/registry/library.ts';
import { getWorld } from '../../src/worlds/registry/worlds.ts';
import type { RuleVersion } from '../../src/worlds/shared/exercises/exercise.ts';
import { afterFailure } from '../../src/worlds/work-queue/teaching/exercises/afterFailure/index.ts';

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
