import { useMemo } from 'react';
import type { Card, CardRun } from '../../../curriculum/lesson.ts';
import { type Catalogue, findPreset } from '../../../simulation/scenarios/catalogue.ts';
import type { JsonObject } from '../../../simulation/scenarios/json.ts';
import { checkScenario } from '../../../simulation/scenarios/schema.ts';
import type { Checked, Scenario } from '../../../simulation/scenarios/types.ts';
import { accept } from '../../../simulation/scenarios/validation.ts';
import { loadCatalogue } from '../../../state/catalogues.ts';
import { useCatalogue } from '../../../state/useCatalogue.ts';
import { worldOfInput } from '../../../worlds/inputWorld.ts';
import { worldOfPreset } from '../../../worlds/worldIndex.ts';

/** Somebody's own run, as the schema takes it. */
export const inputOf = (own: JsonObject): JsonObject => ({ format: 1, ...own });

/** Which world a card's run is of, or what is wrong with it. */
function worldOf({ own, preset }: CardRun): Checked<string> {
  const world = own === undefined ? worldOfPreset(preset) : undefined;
  return world === undefined ? worldOfInput(own ? inputOf(own) : { format: 1, preset }) : accept(world);
}

/** The scenario that a card sets up. Its world must be here. */
function checkRun(run: CardRun, catalogue: Catalogue): Checked<Scenario> {
  const { own, preset, parameters, seed, rule } = run;
  if (own) return checkScenario(inputOf(own), catalogue);
  const found = findPreset(catalogue, preset);
  if (!found.ok) return found;
  return checkScenario(
    {
      ...found.value,
      seed: seed ?? found.value.seed,
      parameters: { ...found.value.parameters, ...parameters },
      ...(rule && { rule: { name: rule, decisions: [] } }),
    },
    catalogue,
  );
}

/** The same, after its world has come. */
export async function loadRun(run: CardRun): Promise<Checked<Scenario>> {
  const world = worldOf(run);
  return world.ok ? checkRun(run, await loadCatalogue(world.value)) : world;
}

/** The same, as soon as its world is here; undefined before. */
export function useRun(run: CardRun | undefined): Checked<Scenario> | undefined {
  const world = useMemo(() => run && worldOf(run), [run]);
  const catalogue = useCatalogue(world?.ok ? world.value : undefined);
  return useMemo(() => {
    if (run === undefined) return undefined;
    return catalogue === undefined ? (world?.ok ? undefined : (world as Checked<never>)) : checkRun(run, catalogue);
  }, [run, world, catalogue]);
}

/** Undefined also where it can't be opened. */
export function useScenarioOf(run: CardRun | undefined): Scenario | undefined {
  const checked = useRun(run);
  return checked?.ok ? checked.value : undefined;
}

/** The run to which the words of a card belong: its own, or the last one before it. */
export const runAt = (cards: readonly Card[], at: number): CardRun | undefined =>
  cards.slice(0, at + 1).findLast(({ runs = [] }) => runs.length > 0)?.runs?.[0];
