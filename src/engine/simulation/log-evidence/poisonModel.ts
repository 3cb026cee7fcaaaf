/** A job's outcome, excluding attempts during outages. */
export type JobOutcome = { readonly failures: number; readonly isDone: boolean };

/** Far more than needed to converge. */
const EM_ITERATIONS = 60;

const power = (base: number, exponent: number): number => {
  let result = 1;
  for (let time = 0; time < exponent; time++) result *= base;
  return result;
};

/**
 * Returns the probability that a job can never succeed, given its number of failures. Fits a mixture of poison jobs and
 * jobs that fail at random to the log, by expectation maximisation. Single attempts can't tell the two apart, so
 * without retries all failures count as random.
 */
export function fitPoisonModel(jobs: readonly JobOutcome[]): (failures: number) => number {
  const jobCount = jobs.length;
  const givenUp = jobs.filter(({ isDone }) => !isDone);
  let poisonShare = givenUp.filter(({ failures }) => failures > 1).length / Math.max(1, jobCount);
  let failureRate = 0.5;
  const poisonProbability = (failures: number): number =>
    poisonShare === 0 ? 0 : poisonShare / (poisonShare + (1 - poisonShare) * power(failureRate, failures));
  for (let step = 0; step < EM_ITERATIONS && poisonShare > 0; step++) {
    let [count, failed, tried] = [0, 0, 0];
    for (const { failures, isDone } of jobs) {
      const share = isDone ? 0 : poisonProbability(failures);
      count += share;
      failed += (1 - share) * failures;
      tried += (1 - share) * (failures + (isDone ? 1 : 0));
    }
    poisonShare = count / jobCount;
    failureRate = tried === 0 ? failureRate : failed / tried;
  }
  return poisonProbability;
}
