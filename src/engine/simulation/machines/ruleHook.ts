import type { Env, Json } from '../kernel/types.ts';

/** A hook at which a learner's rule can override a decision. */
export type RuleHook<Decision extends Json> = {
  readonly name: string;
  /** Returns undefined for a valid decision, otherwise what was expected: "retryNow(), retryAfter(ms) or giveUp()". */
  validate(decision: Json): string | undefined;
  readonly decision?: Decision;
};

/** Asks the learner's rule for a decision. Returns undefined if the run has no rule for this hook. */
export function askLearnerRule<Decision extends Json>(
  { decider }: Pick<Env, 'decider'>,
  { name, validate }: RuleHook<Decision>,
  question: () => Json,
): Decision | undefined {
  if (decider?.rule !== name) return undefined;
  const decision = decider.decide(question());
  const expected = validate(decision);
  if (expected !== undefined) throw new Error(`${name} decided ${JSON.stringify(decision)}: expected ${expected}`);
  return decision as Decision;
}

/** A hook whose decision is a boolean. */
export const booleanRuleHook = (name: string): RuleHook<boolean> => ({
  name,
  validate: (decision) => (typeof decision === 'boolean' ? undefined : 'true or false'),
});
