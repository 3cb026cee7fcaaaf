import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { type FaultInterval, getFaultIntervals, getIntervalMidpoint } from './faultIntervals.ts';
import { createFaultTrial } from './faultTrial.ts';
import { selectInitialIntervals, selectNextIntervals } from './intervalSelection.ts';
import { getFaultDurationMs, type SingleFault } from './singleFault.ts';
import { buildStrips, type VulnerabilityStrip } from './strips.ts';
import { TrialResults } from './trialResults.ts';

/** Enough to find nearly all vulnerable periods. */
const MAX_TRIALS = 300;
/** The number of initial trials that are evenly spaced in time. */
const EVENLY_SPACED_TRIALS = 60;
const TRIALS_PER_UPDATE = 60;

/** The strips of all processes after `trials` trials. */
export type VulnerabilityReport = { readonly strips: readonly VulnerabilityStrip[]; readonly trials: number };

/**
 * The fault sweep: for each process, the periods in which a single fault violates an invariant that the run
 * keeps. Yields progressively refined results, of which the last is final. Yields nothing if the run keeps no
 * invariant.
 */
export function* findVulnerabilities(
  scenario: Scenario,
  world: World,
  fault: SingleFault,
  maxTrials = MAX_TRIALS,
): Generator<VulnerabilityReport> {
  const harmRules = getHarmRules(world.id);
  // Only the recorded decisions of a learner's rule are available, and a changed run would need others.
  if (scenario.rule !== undefined) return;
  const forMs = getFaultDurationMs(scenario, harmRules);
  const trial = createFaultTrial(scenario, world, forMs);
  if (trial === undefined) return;
  const intervals = getFaultIntervals(scenario, world, harmRules.faultTargetKinds, fault);
  const results = new TrialResults();
  const trialCount = Math.min(maxTrials, intervals.length);
  let next: readonly FaultInterval[] = selectInitialIntervals(
    intervals,
    msToMicros(scenario.untilMs),
    EVENLY_SPACED_TRIALS,
  );
  let reported = 0;
  while (results.size < trialCount) {
    for (const interval of next.slice(0, trialCount - results.size)) {
      const violation = trial({ fault, target: interval.address, atMicros: getIntervalMidpoint(interval), forMs });
      results.add(interval, violation);
    }
    if (results.size >= reported + TRIALS_PER_UPDATE && results.size < trialCount) {
      reported = results.size;
      yield { strips: buildStrips(intervals, results), trials: reported };
    }
    next = selectNextIntervals(intervals, results);
  }
  yield { strips: buildStrips(intervals, results), trials: results.size };
}
