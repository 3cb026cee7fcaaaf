import { useEffect, useEffectEvent, useState } from 'react';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runPolicies } from '../lessons/policies.ts';
import { toScoreSeconds, withoutAssignments } from './round.ts';

export type ScoreEntry = { readonly id: string; readonly label: string; readonly seconds: number };

/** Long enough for the slowest policy to start the last job. */
const POLICY_RUN_DURATION_MS = 300_000;

/** Scores each policy on the round's jobs while the user plays. Undefined until all have finished. */
export function usePolicyScores(round: Scenario): readonly ScoreEntry[] | undefined {
  const [policyScores, setPolicyScores] = useState<readonly ScoreEntry[]>();
  const { seed } = round;
  const jobs = JSON.stringify({ ...round.parameters, showSizes: true });
  // Only the seed and the jobs decide the results, so another round with the same ones does not run the policies again.
  const getUnplayedRound = useEffectEvent(() => withoutAssignments(round));
  useEffect(() => {
    let isCancelled = false;
    runPolicies(
      { ...getUnplayedRound(), seed, parameters: JSON.parse(jobs), untilMs: POLICY_RUN_DURATION_MS },
      () => isCancelled,
    ).then(
      (runs) =>
        !isCancelled &&
        setPolicyScores(runs.map((run) => ({ ...run, seconds: toScoreSeconds(run.measures.totalWaitMs) }))),
      // The score can be shown without the policies.
      () => {},
    );
    return () => {
      isCancelled = true;
    };
  }, [seed, jobs]);
  return policyScores;
}
