import type { Json } from '../simulation/kernel/types.ts';
import type { Session } from './session.ts';

/** What the run's rule is asked, where the run stands before a question that nobody has answered. */
export function openQuestion(session: Session): Json | undefined {
  const { halt } = session.history();
  return halt !== undefined && session.getState().viewMicros === halt.atMicros - 1 ? halt.question : undefined;
}

/** Answers the question before which the run stands, and plays on. */
export function answerQuestion(session: Session, decision: Json): void {
  const { rule, code } = session.getState().scenario;
  if (rule === undefined || openQuestion(session) === undefined) return;
  session.getState().setRule({ ...rule, decisions: [...rule.decisions, decision] }, code);
  session.getState().play();
}
