import { sum, sumBy } from '#common/utils/math.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { ImportedLog } from '#tools/log-parser/index.ts';
import { getFirstWaits, getZeroWaitShare } from '#tools/log-parser/replay/settings/firstWaits.ts';
import { runBatch } from '../lessons/runBatch.ts';

/** The mean wait before a job's first attempt, in the log and in a simulation with the inferred settings. */
export type ModelAccuracy = { readonly observedMs: number; readonly simulatedMs: number; readonly precisionMs: number };

/** Beyond this relative error, predictions would mislead. */
const MAX_RELATIVE_ERROR = 0.2;
/** Smaller differences are negligible. */
const MIN_TOLERANCE_MS = 50;

export const isModelAccurate = ({ observedMs: reallyMs, simulatedMs, precisionMs }: ModelAccuracy): boolean =>
  Math.abs(reallyMs - simulatedMs) <= Math.max(MIN_TOLERANCE_MS, precisionMs / 2, MAX_RELATIVE_ERROR * reallyMs);

type RetryCounts = { readonly attempts: number; readonly givenUp: number };

/** What the retry policy led to, in the log and in the simulation. */
type RetryAccuracy = { readonly observed: RetryCounts; readonly simulated: RetryCounts };

/** Each part is undefined if the log has nothing to compare it with. */
export type ModelFit = { readonly waits: ModelAccuracy | undefined; readonly retries: RetryAccuracy | undefined };

const areRetriesAccurate = ({ observed, simulated }: RetryAccuracy): boolean =>
  (['attempts', 'givenUp'] as const).every(
    (key) => Math.abs(observed[key] - simulated[key]) < MAX_RELATIVE_ERROR * Math.max(1, observed[key]),
  );

export const isGoodFit = ({ waits, retries }: ModelFit): boolean =>
  (waits === undefined || isModelAccurate(waits)) && (retries === undefined || areRetriesAccurate(retries));

/** If this share of jobs has no wait, the log probably lacks arrival times, so there is nothing to compare. */
const MAX_ZERO_WAIT_SHARE = 0.8;

/**
 * Simulates the scenario's settings and compares the result with the log. What-if results are only credible if the two
 * agree.
 */
export async function measureModelAccuracy(
  { played: log, givenUpCount }: Pick<ImportedLog, 'played' | 'givenUpCount'>,
  scenario: Scenario,
  isCancelled: () => boolean,
): Promise<ModelFit | undefined> {
  const hasWaits = getZeroWaitShare(log) < MAX_ZERO_WAIT_SHARE;
  const hasFailures = log.jobs.some(({ attempts }) => attempts.some(({ end }) => end === 'failed'));
  if (!hasWaits && !hasFailures) return undefined;
  const waits = getFirstWaits(log);
  const attempts = sumBy(
    log.jobs,
    (job) => job.attempts.filter(({ end }) => end !== 'repeated').length + (job.unseen ?? 0),
  );
  // If the log ends with the last job's end, the simulation gets time to finish too: its retries may come later.
  const isFinished =
    givenUpCount > 0 && log.jobs.filter((job) => job.attempts.at(-1)?.end !== 'done').length === givenUpCount;
  let fit: ModelFit | undefined;
  await runBatch(
    isFinished ? { ...scenario, untilMs: Math.min(DAY_MS, 2 * scenario.untilMs) } : scenario,
    [{ seed: scenario.seed, vary: { asRecorded: false } }],
    ({ measures }) => {
      const simulated = {
        attempts: Number(measures.attempts),
        givenUp: Number(measures.lost) + Number(measures.deadLetters),
      };
      fit = {
        waits: hasWaits
          ? {
              observedMs: sum(waits) / waits.length,
              simulatedMs: Number(measures.waitingTimeMeanMs),
              precisionMs: log.precisionMs,
            }
          : undefined,
        retries: hasFailures ? { observed: { attempts, givenUp: givenUpCount }, simulated } : undefined,
      };
    },
    isCancelled,
  );
  return fit;
}
