import type { Decider, Json } from '../kernel/types.ts';
import type { RecordedRule, Scenario } from './types.ts';

/** The error message when a modified run needs a decision that was not recorded. */
export const RECORDING_EXHAUSTED_MESSAGE = 'This run was recorded. To change it, the code must run.';

/** The error that ends a run at a question without a recorded decision. */
export type UnansweredQuestionError = Error & { readonly question: Json };

/** Replays recorded decisions: each new question gets the next one, unless the rest of the recording is stale. */
function replayRule({ name, decisions }: RecordedRule, isStale?: () => boolean): Decider {
  const answers = new Map<string, Json>();
  return {
    rule: name,
    decide(question) {
      const key = JSON.stringify(question);
      const before = answers.get(key);
      if (before !== undefined) return before;
      if (answers.size === decisions.length || isStale?.())
        throw Object.assign(new Error(RECORDING_EXHAUSTED_MESSAGE), { question }) satisfies UnansweredQuestionError;
      const decision = decisions[answers.size]!;
      answers.set(key, decision);
      return decision;
    },
  };
}

/** Records a rule's decisions in the order in which `replayRule` replays them. */
export function recordRule(decider: Decider): { readonly decider: Decider; readonly recorded: () => RecordedRule } {
  const answers = new Map<string, Json>();
  return {
    recorded: () => ({ name: decider.rule, decisions: [...answers.values()] }),
    decider: {
      rule: decider.rule,
      decide(question) {
        const key = JSON.stringify(question);
        let decision = answers.get(key);
        if (decision === undefined) {
          decision = decider.decide(question);
          answers.set(key, decision);
        }
        return decision;
      },
    },
  };
}

export const getRecordedDecider = ({ rule }: Scenario, isStale?: () => boolean): Decider | undefined =>
  rule && replayRule(rule, isStale);
