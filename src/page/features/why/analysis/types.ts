import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { StageChoice } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';

export type RunAnalysisProps = {
  /** Opens another run at a given time. Back returns to this one. */
  readonly onOpen: (scenario: Scenario, viewMicros?: Micros, choice?: StageChoice) => void;
};
