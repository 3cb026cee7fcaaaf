import type { Json } from '#engine/simulation/kernel/types.ts';
import type { Session } from './session.ts';

/** The unanswered question to the run's rule, if the view is halted just before it. */
export function getOpenQuestion(session: Session): Json | undefined {
  const { halt } = session.history();
  return halt !== undefined && session.getState().viewMicros === halt.atMicros - 1 ? halt.question : undefined;
}

/** Records a decision for the open question and resumes playing. */
export function answerQuestion(session: Session, decision: Json): void {
  const { rule, code } = session.getState().scenario;
  if (rule === undefined || getOpenQuestion(session) === undefined) return;
  session.getState().setRule({ ...rule, decisions: [...rule.decisions, decision] }, code);
  session.getState().play();
}
