import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { GradedTestCase } from '#runs/grader/gradeVersion.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { isSameRun, rerecordRule } from './ruleRecording.ts';

/** The id of the exercise test case that the scenario shows, whatever its code. */
export function findOpenTestCase(exercise: Exercise, { rule, title }: Scenario): string | undefined {
  if (rule?.name !== exercise.rule) return undefined;
  return exercise.testCases.find(({ label }) => label === title)?.id;
}

/** Applies the new code to the current run without seeking, if that run shows the graded test case. */
export function applyGradedRule(session: Session, exercise: Exercise, { testCase, scenario }: GradedTestCase): void {
  const { scenario: current, playing, setRule } = session.getState();
  const { rule, code } = scenario;
  if (rule === undefined || code === undefined || current.code === code) return;
  if (findOpenTestCase(exercise, current) !== testCase) return;
  allowCode(code);
  // The user may have changed the run, so that the graded decisions don't apply.
  if (!isSameRun(current, scenario)) return void rerecordRule(session, code, playing);
  const before = getHeadline(session);
  setRule(rule, code);
  const now = getHeadline(session);
  if (before !== now) session.setState({ notice: `Before: ${before}. Now: ${now}.` });
}

/** The run's headline metric at the current time. */
function getHeadline(session: Session): string {
  const { world, scenario, frame } = session.getState();
  return world.headline(scenario.headline ?? '', frame.metrics, true);
}
