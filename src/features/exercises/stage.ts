import type { GradedSituation } from '../../grader/gradeVersion.ts';
import type { Session } from '../../playback/session.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import type { Exercise } from '../../worlds/exercise.ts';
import { isSameRun, recordAnew } from './ownRule.ts';

/** The situation of this exercise that stands on the stage, with whatever rule. */
export function situationOnStage(exercise: Exercise, { rule, title }: Scenario): string | undefined {
  if (rule?.name !== exercise.rule) return undefined;
  return exercise.situations.find(({ label }) => label === title)?.id;
}

/** Lets everybody on the stage follow the new code from the moment in view on, if its situation stands there. */
export function followOnStage(session: Session, exercise: Exercise, { situation, scenario }: GradedSituation): void {
  const { scenario: here, playing, setRule } = session.getState();
  const { rule, code } = scenario;
  if (rule === undefined || code === undefined || here.code === code) return;
  if (situationOnStage(exercise, here) !== situation) return;
  allowCode(code);
  // Somebody may have done something in this run.
  if (!isSameRun(here, scenario)) return void recordAnew(session, code, playing);
  const before = outcomeOf(session);
  setRule(rule, code);
  const now = outcomeOf(session);
  if (before !== now) session.setState({ notice: `Before: ${before}. Now: ${now}.` });
}

/** The one number of the run at the moment in view. */
function outcomeOf(session: Session): string {
  const { world, scenario, frame } = session.getState();
  return world.headline(scenario.headline ?? '', frame.figures, true);
}
