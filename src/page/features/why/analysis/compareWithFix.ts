import type { Fix } from '#engine/narration/fix.ts';
import type { StageChoice } from '#engine/simulation/scenarios/linkFormat.ts';
import { sideBySide } from '#engine/simulation/scenarios/sideBySide.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';

/** In characters. A longer list of settings takes the room of its picture. */
const MAX_LABEL_LENGTH = 45;

/** The user asked to see the fix, so its side is selected. */
export const FIXED_SIDE: StageChoice = { selectedSide: 'second' };

/** A comparison of a run with its fixed variant, which is labelled with the fix's settings, or else its title. */
export function compareWithFix(run: Scenario, { label, title, scenario }: Fix): Scenario {
  const isTooLong = label.length > Math.max(MAX_LABEL_LENGTH, title.length);
  return sideBySide(run, scenario, {
    first: 'As it was',
    second: isTooLong ? title : label,
  });
}
