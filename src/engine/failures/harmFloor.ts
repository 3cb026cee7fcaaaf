import type { Parameters } from '../simulation/kernel/types.ts';
import type { Harm } from '../simulation/scenarios/harm.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';

/** A duration below this share of the run's length is not worth a mention. */
const MIN_DURATION_SHARE = 0.005;
/** A backlog is normal below this many jobs, and below this share of all jobs. */
const NORMAL_BACKLOG = { jobs: 3, share: 0.1 };
const WORK_IN_PROGRESS_JOBS = 3;
const MESSAGES_PER_JOB = 4;

type RunFacts = {
  readonly scenario: Scenario;
  readonly arrivals: number;
  readonly violatedIds: readonly string[];
};

/** The smallest amount of a harm that matters in this run. */
export function getHarmFloor(harm: Harm, run: RunFacts): number {
  const { scenario, arrivals, violatedIds } = run;
  const { unit, invariantIds } = harm;
  // The invariant's own limit has decided that it matters. A percentile may miss the few jobs that violated it.
  const isViolation = invariantIds?.some((id) => violatedIds.includes(id));
  if (unit === 'ms' && isViolation && harm.statistic !== 'percentile') return Number.MIN_VALUE;
  const floor = harm.getFloor?.(scenario.parameters);
  if (unit === 'backlog') return Math.max(NORMAL_BACKLOG.jobs + (floor ?? 0), NORMAL_BACKLOG.share * arrivals);
  return floor ?? (unit === 'ms' ? MIN_DURATION_SHARE * scenario.untilMs : 1);
}

/** How long a job counts as work in progress. It includes the job's messages, and a few jobs before it. */
export const getWorkInProgressMs = ({ processingMs, linkMs }: Parameters): number =>
  WORK_IN_PROGRESS_JOBS * (Number(processingMs) + MESSAGES_PER_JOB * Number(linkMs));
