import type { FixReport } from '#engine/narration/fix.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import type { Scenario, ScenarioEntry, SideName } from '#engine/simulation/scenarios/types.ts';
import type { SingleFault } from '#runs/analysis/faultSweep/singleFault.ts';
import type { VulnerabilityStripView } from '#runs/analysis/faultSweep/stripView.ts';

/** A question about a whole run, and as much of its answer as has arrived. */
type BaseQuery = {
  /** The scenario at the time of the question. In a comparison, `run` is the side that was asked about. */
  readonly scenario: Scenario;
  readonly side: SideName;
  readonly run: Scenario;
  /** The search is running, has finished, or has failed. */
  readonly state: 'looking' | 'over' | 'failed';
  /** Set if it failed because the run has too many events. */
  readonly limit?: EventLimit | undefined;
};

/** The result of an on-call round. Its report is about the run in which nobody acted. */
export type OnCallQuery = BaseQuery & {
  readonly question: 'onCall';
  readonly report: FixReport | undefined;
  readonly attempt: OnCallAttempt;
};

/** What the player of an on-call round did to keep the invariant, and the outcome. */
export type OnCallAttempt = {
  /** The round in which nobody acts, and when it violates the invariant. */
  readonly original: Scenario;
  readonly violationMicros: Micros;
  readonly actions: readonly ScenarioEntry[];
  /** `dear`: the invariant held, but much of the work was not done, or another invariant broke. */
  readonly end: 'lost' | 'saved' | 'dear';
  /** Starts another attempt. */
  readonly retry: () => void;
};

/** The fault sweep. */
export type WeakSpotQuery = BaseQuery & {
  readonly question: 'vulnerabilities';
  readonly fault: SingleFault;
  readonly strips: readonly VulnerabilityStripView[];
};

export type RunAnalysisQuery = OnCallQuery | WeakSpotQuery;
