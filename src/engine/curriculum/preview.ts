import type { JsonObject } from '../simulation/scenarios/json.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { WITHOUT_QUESTION } from './goal.ts';

/** A healthy variant of a step's preset, in the scenario format. It loops on the stage until the step's own run is used. */
export type Preview = JsonObject & {
  /** Also the still picture under reduced motion, so it must not be empty. */
  readonly opensAtMs: number;
  readonly untilMs: number;
};

/** The preview as input for scenario validation. It doesn't inherit the preset's script, which has the faults. */
export const getPreviewInput = ({ preset = '' }: Scenario, preview: Preview): JsonObject => ({
  format: 1,
  preset,
  ...WITHOUT_QUESTION,
  script: [],
  ...preview,
});
