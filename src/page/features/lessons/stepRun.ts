import { useMemo } from 'react';
import { getWrongFixInput, type WrongFix } from '#engine/curriculum/choice.ts';
import { type Goal, getGoalInput } from '#engine/curriculum/goal.ts';
import { getPreviewInput, type Preview } from '#engine/curriculum/preview.ts';
import type { StepRun } from '#engine/curriculum/step.ts';
import { type Catalogue, findPreset } from '#engine/simulation/scenarios/catalogue.ts';
import type { JsonObject } from '#engine/simulation/scenarios/json.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, Scenario } from '#engine/simulation/scenarios/types.ts';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import { getWorldIdFromInput } from '#worlds/registry/inputWorld.ts';
import { getWorldIdOfPreset } from '#worlds/registry/worldIndex.ts';
import { getCatalogue, loadCatalogue } from '../../state/catalogues.ts';
import { useCatalogue } from '../../state/useCatalogue.ts';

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

/** A step's scenario, or undefined if it is invalid. Its world must be loaded. */
export function findStepScenario(run: StepRun): Scenario | undefined {
  const world = getRunWorldId(run);
  const checked = world.ok ? checkRun(run, getCatalogue(world.value)) : world;
  return checked.ok ? checked.value : undefined;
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

/** A built-in step's variant of its preset. The curriculum's tests check that each is valid. */
function buildVariant(preset: Scenario, input: JsonObject): Scenario {
  const checked = checkScenario(input, getCatalogue(preset.world));
  if (!checked.ok) throw new Error(`A variant of ${preset.preset} is invalid: ${checked.problem.sentence}`);
  return checked.value;
}

/** The run in which the learner tries a goal. The preset's world must be loaded. */
export const getGoalScenario = (preset: Scenario, goal: Goal): Scenario =>
  buildVariant(preset, getGoalInput(preset, goal));

/** The run of a choice's wrong option. The preset's world must be loaded. */
export const getWrongFixScenario = (preset: Scenario, fix: WrongFix): Scenario =>
  buildVariant(preset, getWrongFixInput(preset, fix));

/** The run of a step's preview. The preset's world must be loaded. */
export const getPreviewScenario = (preset: Scenario, preview: Preview): Scenario =>
  buildVariant(preset, getPreviewInput(preset, preview));
