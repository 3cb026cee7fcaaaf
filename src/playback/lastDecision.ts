import type { StepRules } from '../narration/stepRules.ts';
import type { Address, Micros } from '../simulation/kernel/types.ts';
import type { Session } from './session.ts';
import { readStep, type Step } from './steps.ts';

export type Decision = { atMicros: Micros; sentences: readonly string[] };

const RECENT_EVENTS = 100;

/** Whether *Step* stops here while this process's card is open. */
export const isStepOf = (step: Step, address: Address): boolean => step.isNotable && step.address === address;

/** Returns a reader of a process's latest decision among the recent events. */
export function createDecisionReader(
  session: Session,
  rules: StepRules,
  address: Address,
): () => Decision | 'searching' | undefined {
  return () => {
    const { eventCount } = session.getState().frame;
    const length = Math.min(eventCount, RECENT_EVENTS);
    const steps = Array.from({ length }, (_, index) => readStep(session, rules, eventCount - length + index + 1));
    return steps.findLast((step) => isStepOf(step, address));
  };
}
