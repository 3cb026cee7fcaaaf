import { formatList } from '#common/utils/text.ts';
import { describeValue } from '../simulation/scenarios/validation.ts';
import type { Addition, ResolvedPlan } from './resolvePlan.ts';
import type { Step } from './step.ts';

const MAX_NAMED_IDS = 3;

const listTitles = (steps: readonly Step[]): string => formatList(steps.map(({ title }) => `“${title}”`));

/** Empty without any. */
export function describeAdditions(additions: readonly Addition[]): string {
  if (additions.length === 0) return '';
  const added = additions.map(({ step }) => step);
  const named = [...new Set(additions.map(({ neededBy }) => neededBy))].filter((step) => !added.includes(step));
  const needs = named.length === 1 ? 'needs' : 'need';
  return `${listTitles(named)} ${needs} ${listTitles(added)}, so the plan has ${added.length === 1 ? 'that' : 'those'} too.`;
}

/** Empty if no other step went with the removed one. */
export function describeRemovals(removed: Step, dependants: readonly Step[]): string {
  if (dependants.length === 0) return '';
  const [needs, theyAre] = dependants.length === 1 ? ['needs', 'it’s'] : ['need', 'they’re'];
  return `${listTitles(dependants)} ${needs} “${removed.title}”, so ${theyAre} left out too.`;
}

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
