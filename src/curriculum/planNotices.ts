import { describeValue } from '../simulation/scenarios/validation.ts';
import { formatList } from '../utils/text.ts';
import type { Addition, ResolvedPlan } from './resolvePlan.ts';

const MAX_NAMED_IDS = 3;

export const describeAddition = ({ step, neededBy }: Addition): string =>
  `“${step.title}” is included, because “${neededBy.title}” needs it.`;

function describeUnknownIds(ids: readonly string[]): string {
  const named = ids.slice(0, MAX_NAMED_IDS).map((id) => describeValue(id));
  const all = ids.length > MAX_NAMED_IDS ? [...named, `${ids.length - MAX_NAMED_IDS} more`] : named;
  return `The plan skips ${formatList(all)}, because this workshop has no such ${ids.length === 1 ? 'step' : 'steps'}.`;
}

/** What a link asked for, but doesn't get. */
export function listPlanProblems({ unknownIds }: ResolvedPlan, unknownLanguage: string | undefined): readonly string[] {
  const problems = unknownIds.length > 0 ? [describeUnknownIds(unknownIds)] : [];
  if (unknownLanguage === undefined) return problems;
  return [...problems, `The link’s lang is ${describeValue(unknownLanguage)}: expected "csharp" or "typescript".`];
}
