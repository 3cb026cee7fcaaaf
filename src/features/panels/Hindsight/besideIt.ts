import { sideBySide } from '../../../simulation/scenarios/sideBySide.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';

/** A run beside the one in which a change is made, which is named by it. */
export const besideIt = (run: Scenario, { words, scenario }: { words: string; scenario: Scenario }): Scenario =>
  sideBySide(run, scenario, { first: 'As it was', second: words });
