import { expect, it } from 'vitest';
import { decideWith, gradeSituation } from '../../src/grader/grade.ts';
import { History } from '../../src/playback/history.ts';
import { createSession, type Session } from '../../src/playback/session.ts';
import { getRecordedDecider } from '../../src/simulation/scenarios/recordedRule.ts';
import { toKernelScript } from '../../src/simulation/scenarios/scenario.ts';
import type { Scenario } from '../../src/simulation/scenarios/types.ts';
import type { Version } from '../../src/worlds/exercise.ts';
import { worldOf } from '../../src/worlds/index.ts';
import { catalogue } from '../../src/worlds/released.ts';
import { afterFailure } from '../../src/worlds/work-queue/exercises/afterFailure/index.ts';

const world = worldOf('work-queue')!;
const [outage] = afterFailure.situations;

/** The outage as this version of the rule lives through it. */
function runOf(version: Version): Scenario {
  const { scenario } = gradeSituation(afterFailure, outage!, decideWith(version), {
    world,
    library: catalogue.presets,
  });
  return { ...scenario, code: version.code };
}

/** A run of its own up to that moment. */
function hashOf(scenario: Scenario, micros: number): string {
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

const hashHere = (session: Session) => session.history().frontier.hash();

it('goes on with another rule at the same moment, and keeps the run before as Run A', () => {
  const [before, after] = [runOf(afterFailure.starter), runOf(afterFailure.solution)];
  const session = createSession({ world, scenario: before, hash: true, now: () => 0 });
  session.getState().seek(12_000_000);
  const hashBefore = hashHere(session);
  session.getState().play();
  session.getState().setRule(after.rule!, after.code!);

  expect(session.getState()).toMatchObject({ viewMicros: 12_000_000, playing: true, runA: { scenario: before } });
  expect(session.getState().scenario).toEqual(after);
  expect(hashHere(session)).toBe(hashOf(after, 12_000_000));
  expect(hashHere(session)).not.toBe(hashBefore);

  session.getState().swapRunA();
  expect(session.getState().scenario).toEqual(before);
  expect(hashHere(session)).toBe(hashBefore);
});
