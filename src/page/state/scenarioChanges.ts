import { hasOtherOutcome, isOfferedStep } from '#engine/simulation/scenarios/baseline.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { IMPORTED_LOG_PRESET } from '#worlds/registry/worldIndex.ts';
import { getLoadedPreset, getLoadedWorld } from './catalogues.ts';

/**
 * Whether a run that was opened as `opened` and is now `scenario` differs from its library preset: in parameters, seed,
 * custom rule, or actions other than those the preset offers. If so, what the library says about its outcome may not
 * hold. The run's length doesn't count. Scenarios from outside the library, imported logs and ad hoc comparisons are
 * compared with `opened` instead.
 */
export function isChangedRun(opened: Scenario, scenario: Scenario): boolean {
  const preset = opened.preset === IMPORTED_LOG_PRESET ? undefined : getLoadedPreset(opened.preset);
  const isAdHocComparison = opened.compare !== undefined && preset?.compare === undefined;
  return differsFromBaseline((isAdHocComparison ? undefined : preset) ?? opened, scenario);
}

export const differsFromBaseline = (original: Scenario, scenario: Scenario): boolean =>
  hasOtherOutcome(original, scenario, getLoadedWorld(scenario.world));

/** Whether `scenario` only adds steps by hand at the end of `earlier`, which is how such a run plays on. */
export const isSteppedOn = (earlier: Scenario, scenario: Scenario): boolean =>
  !differsFromBaseline(earlier, scenario) &&
  scenario.script.every((entry, index) =>
    index < earlier.script.length
      ? entry.atMs === earlier.script[index]!.atMs
      : isOfferedStep(earlier, entry.do, getLoadedWorld(earlier.world)),
  );
