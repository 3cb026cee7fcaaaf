import type { Micros } from '../../simulation/kernel/types.ts';
import { toKernelScript } from '../../simulation/scenarios/scenario.ts';
import { applyInterventionAt, type Intervention } from './intervention.ts';
import { recordSnapshots } from './snapshots.ts';
import { evaluateTrial, type FailingRun, type FixQuery, startTrial, type TrialOutcome } from './trial.ts';

/** Evaluates a change that is applied at the given time. */
export type BranchEvaluator = (change: Intervention, atMicros: Micros) => TrialOutcome;

/** Runs the failing scenario once with snapshots. Each branch resumes from the last snapshot before its change. */
export function createBranchEvaluator(query: FixQuery, failing: FailingRun): BranchEvaluator {
  const simulation = startTrial(query, failing.scenario);
  const rewind = recordSnapshots(simulation, failing.violationMicros);
  return (change, atMicros) => {
    rewind(atMicros, toKernelScript(applyInterventionAt(failing.scenario, change, atMicros), query.world));
    return evaluateTrial(query, failing, simulation);
  };
}
