import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { writeView } from '#engine/simulation/scenarios/linkPacking.ts';
import { withRemovedFields } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';

/** A run's file is its scenario, with the field `view` that `readFileView` reads. */
export function writeRunFile(scenario: Scenario, view: LinkView): string {
  const contents = withRemovedFields(scenario, getLoadedPreset(scenario.preset));
  return `${JSON.stringify({ ...contents, view: writeView(view) || undefined }, null, 2)}\n`;
}
