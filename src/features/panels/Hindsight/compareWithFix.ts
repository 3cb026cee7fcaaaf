import { sideBySide } from '../../../simulation/scenarios/sideBySide.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';

/** A comparison of a run with its fixed variant, which is labelled with the fix. */
export const compareWithFix = (run: Scenario, { words, scenario }: { words: string; scenario: Scenario }): Scenario =>
  sideBySide(run, scenario, { first: 'As it was', second: words });
