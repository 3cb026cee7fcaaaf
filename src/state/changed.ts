import { sortedJson } from '../simulation/scenarios/json.ts';
import type { Json, Scenario } from '../simulation/scenarios/types.ts';
import { OWN_QUEUE } from '../worlds/worldIndex.ts';
import { presetHere } from './catalogues.ts';

/**
 * Whether a run that was `opened` and now is `scenario` differs from the library's, by a link, a lesson or an action: other
 * settings, another seed, a rule of its own, another action than those that the scenario offers. What the library says of its outcome need not
 * hold then. How long it goes on is no difference. A scenario from elsewhere, somebody's own queue, and a run beside another are compared with
 * themselves, as they came.
 */
export function isChangedRun(opened: Scenario, scenario: Scenario): boolean {
  const preset = opened.preset === OWN_QUEUE ? undefined : presetHere(opened.preset);
  const isBeside = opened.compare !== undefined && preset?.compare === undefined;
  return isChanged((isBeside ? undefined : preset) ?? opened, scenario);
}

/** Whether `scenario` is another run than `known`, beyond the actions that `known` offers. */
export function isChanged(known: Scenario, scenario: Scenario): boolean {
  if (known.seed !== scenario.seed || known.rule?.name !== scenario.rule?.name) return true;
  if (BEGINNING.some((part) => textOf(known[part]) !== textOf(scenario[part]))) return true;
  const added = without(scenario.script, known.script);
  if (added === undefined) return true;
  const actions = added.map(({ atMs: _, ...action }) => action);
  return without(known.offers ?? [], actions) === undefined;
}

const jsonOf = (value: object): string => sortedJson(value as Json);

const BEGINNING = ['parameters', 'start', 'compare'] as const;

/** Each action makes a new scenario with the same parts, so each part is turned into text only once. */
const texts = new WeakMap<object, string>();

function textOf(part: unknown): string {
  if (typeof part !== 'object' || part === null) return JSON.stringify(part ?? null);
  const text = texts.get(part) ?? jsonOf(part);
  texts.set(part, text);
  return text;
}

/** The list with each of `taken` taken out once; undefined where one of them is not there. */
function without<T extends object>(list: readonly T[], taken: readonly object[]): readonly T[] | undefined {
  const wanted = new Map<string, number>();
  for (const one of taken) wanted.set(jsonOf(one), (wanted.get(jsonOf(one)) ?? 0) + 1);
  const left = list.filter((one) => {
    const count = wanted.get(jsonOf(one)) ?? 0;
    wanted.set(jsonOf(one), count - 1);
    return count <= 0;
  });
  return left.length === list.length - taken.length ? left : undefined;
}
