import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import type { Scenario, SideName } from '#engine/simulation/scenarios/types.ts';
import type { SingleFault } from '#runs/analysis/faultSweep/singleFault.ts';
import type { VulnerabilityStripView } from '#runs/analysis/faultSweep/stripView.ts';

/** A fault sweep of a whole run, and as much of its answer as has arrived. */
export type RunAnalysisQuery = {
  /** The scenario at the time of the question. In a comparison, `run` is the side that was asked about. */
  readonly scenario: Scenario;
  readonly side: SideName;
  readonly run: Scenario;
  /** The search is running, has finished, or has failed. */
  readonly state: 'looking' | 'over' | 'failed';
  /** Set if it failed because the run has too many events. */
  readonly limit?: EventLimit | undefined;
  readonly fault: SingleFault;
  readonly strips: readonly VulnerabilityStripView[];
};
