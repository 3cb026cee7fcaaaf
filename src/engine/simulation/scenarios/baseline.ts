import { sortedJson } from './json.ts';
import { withSharingService } from './services.ts';
import { isStep } from './stageActions.ts';
import type { Json, Scenario, World } from './types.ts';

/** Whether `scenario` differs from `original` by more than the actions that it offers, or a service that shares it. */
export function hasOtherOutcome(original: Scenario, scenario: Scenario, world: World | undefined): boolean {
  const hasOtherService = original.parameters.service !== scenario.parameters.service;
  const baseline = hasOtherService && world ? withSharingService(original, scenario, world) : original;
  if (baseline.seed !== scenario.seed || baseline.rule?.name !== scenario.rule?.name) return true;
  if (SETUP_FIELDS.some((field) => toCachedJson(baseline[field]) !== toCachedJson(scenario[field]))) return true;
  const added = getAddedCommands(baseline, scenario);
  if (added === undefined) return true;
  const actions = added
    .filter((entry) => !isOfferedStep(baseline, entry.do, world))
    .map(({ atMs: _, ...action }) => action);
  return subtract(baseline.offers ?? [], actions) === undefined;
}

/** The entries that `scenario` adds to the script of `baseline`. Undefined if it lacks one of those. */
export const getAddedCommands = (baseline: Scenario, scenario: Scenario): Scenario['script'] | undefined =>
  subtract(scenario.script, baseline.script);

export const isOfferedStep = ({ offers = [] }: Scenario, verb: string, world: World | undefined): boolean =>
  offers.some((offer) => offer.do === verb) && isStep(world, verb);

const toJson = (value: object): string => sortedJson(value as Json);

const SETUP_FIELDS = ['parameters', 'start', 'compare'] as const;

/** Each action creates a new scenario that shares these fields, so their JSON is cached by identity. */
const jsonCache = new WeakMap<object, string>();

function toCachedJson(field: unknown): string {
  if (typeof field !== 'object' || field === null) return JSON.stringify(field ?? null);
  const text = jsonCache.get(field) ?? toJson(field);
  jsonCache.set(field, text);
  return text;
}

/** Multiset difference. Undefined if `list` doesn't contain all of `removed`. */
function subtract<T extends object>(list: readonly T[], removed: readonly object[]): readonly T[] | undefined {
  const counts = new Map<string, number>();
  for (const item of removed) counts.set(toJson(item), (counts.get(toJson(item)) ?? 0) + 1);
  const remaining = list.filter((item) => {
    const count = counts.get(toJson(item)) ?? 0;
    counts.set(toJson(item), count - 1);
    return count <= 0;
  });
  return remaining.length === list.length - removed.length ? remaining : undefined;
}
