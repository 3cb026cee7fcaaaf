import { useMemo } from 'react';
import type { StepRun } from '../../curriculum/step.ts';
import { type Catalogue, findPreset } from '../../simulation/scenarios/catalogue.ts';
import type { JsonObject } from '../../simulation/scenarios/json.ts';
import { checkScenario } from '../../simulation/scenarios/schema.ts';
import type { Checked, Scenario } from '../../simulation/scenarios/types.ts';
import { accept } from '../../simulation/scenarios/validation.ts';
import { loadCatalogue } from '../../state/catalogues.ts';
import { useCatalogue } from '../../state/useCatalogue.ts';
import { getWorldIdFromInput } from '../../worlds/inputWorld.ts';
import { getWorldIdOfPreset } from '../../worlds/worldIndex.ts';

/** A custom run as input for scenario validation. */
const toScenarioInput = (own: JsonObject): JsonObject => ({ format: 1, ...own });

/** The id of the run's world, or a validation problem. */
function getRunWorldId({ own, preset }: StepRun): Checked<string> {
  const world = own === undefined ? getWorldIdOfPreset(preset) : undefined;
  return world === undefined ? getWorldIdFromInput(own ? toScenarioInput(own) : { format: 1, preset }) : accept(world);
}

/** Builds and validates a step's scenario from its world's catalogue. */
function checkRun(run: StepRun, catalogue: Catalogue): Checked<Scenario> {
  const { own, preset, rule, opensAtMs } = run;
  if (own) return checkScenario(toScenarioInput(own), catalogue);
  const found = findPreset(catalogue, preset);
  if (!found.ok) return found;
  return checkScenario(
    {
      ...found.value,
      ...(opensAtMs !== undefined && { opensAtMs }),
      ...(rule && { rule: { name: rule, decisions: [] } }),
    },
    catalogue,
  );
}

/** Loads the run's world, then builds its scenario. */
export async function loadStepScenario(run: StepRun): Promise<Checked<Scenario>> {
  const world = getRunWorldId(run);
  return world.ok ? checkRun(run, await loadCatalogue(world.value)) : world;
}

/** Hook version of `loadStepScenario`. Undefined while the world is loading. */
function useCheckedStepScenario(run: StepRun | undefined): Checked<Scenario> | undefined {
  const world = useMemo(() => run && getRunWorldId(run), [run]);
  const catalogue = useCatalogue(world?.ok ? world.value : undefined);
  return useMemo(() => {
    if (run === undefined) return undefined;
    return catalogue === undefined ? (world?.ok ? undefined : (world as Checked<never>)) : checkRun(run, catalogue);
  }, [run, world, catalogue]);
}

/** The step's scenario, or undefined if it is loading or invalid. */
export function useStepScenario(run: StepRun | undefined): Scenario | undefined {
  const checked = useCheckedStepScenario(run);
  return checked?.ok ? checked.value : undefined;
}
