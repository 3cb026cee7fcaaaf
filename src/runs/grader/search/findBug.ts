import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { FaultSearch } from '#worlds/common/programs/program.ts';
import type { CodeError } from '../ruleCodeError.ts';
import { shrinkFailure } from './shrinkFailure.ts';
import type { PlanFailure, PlanOutcome, PlanRunner } from './tryPlan.ts';

export type SearchProgress = {
  /** Includes the skipped runs and the failing one, but not the runs that shrink it. */
  readonly runs: number;
  readonly skippedRuns: number;
  /** Show it, because a bug can be what drives a run to a limit. */
  readonly firstSkipped?: { readonly plan: FaultPlan; readonly reason: CodeError } | undefined;
  readonly simulatedMs: number;
  /** Set while a failure is shrunk. */
  readonly shrinking?: { readonly fromMoves: number; readonly moves: number };
};

export type SearchResult = SearchProgress & { readonly bug?: PlanFailure };

type SearchOptions = {
  readonly seed: number;
  /** The number of the last run, so it includes the runs in `from`. */
  readonly maxRuns: number;
  /** Continues an earlier search with the same seed and code. */
  readonly from?: SearchProgress | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: SearchProgress) => void) | undefined;
};

/** The page and the terminal share them, so that both find the same bugs. */
export const DEFAULT_SEARCH = { seed: 1, maxRuns: 300 };

const NO_PROGRESS: SearchProgress = { runs: 0, skippedRuns: 0, simulatedMs: 0 };

function addOutcome(
  { runs, skippedRuns, firstSkipped, simulatedMs }: SearchProgress,
  plan: FaultPlan,
  outcome: PlanOutcome,
) {
  const reason = outcome.kind === 'skipped' ? outcome.reason : undefined;
  return {
    runs: runs + 1,
    skippedRuns: skippedRuns + (reason ? 1 : 0),
    firstSkipped: firstSkipped ?? (reason && { plan, reason }),
    simulatedMs: simulatedMs + outcome.simulatedMs,
  };
}

/** Resolves to undefined once the signal aborts, because a cancelled runner may never answer. */
function untilAborted(run: PlanRunner, signal: AbortSignal | undefined) {
  return (plan: Parameters<PlanRunner>[0]) =>
    new Promise<PlanOutcome | undefined>((resolve, reject) => {
      const onAbort = () => resolve(undefined);
      if (signal?.aborted) return onAbort();
      signal?.addEventListener('abort', onAbort);
      run(plan)
        .then(resolve, reject)
        .finally(() => signal?.removeEventListener('abort', onAbort));
    });
}

/**
 * Tries random plans until one fails, and shrinks that one. Outcomes count in the order of their runs, so the result is the
 * same for any number of runners. If it's aborted while shrinking, it returns the bug as small as it has become.
 */
export async function findBug(
  search: FaultSearch,
  runners: readonly PlanRunner[],
  { seed, maxRuns, from = NO_PROGRESS, signal, onProgress }: SearchOptions,
): Promise<SearchResult> {
  const { runs, skippedRuns, firstSkipped, simulatedMs } = from;
  const stoppable = runners.map((run) => untilAborted(run, signal));
  const outcomes = new Map<number, { readonly plan: FaultPlan; readonly outcome: PlanOutcome }>();
  let progress: SearchProgress = { runs, skippedRuns, firstSkipped, simulatedMs };
  let failure: PlanFailure | undefined;
  let nextRun = runs + 1;
  let lastRun = maxRuns;

  function countInOrder(): void {
    while (failure === undefined && outcomes.has(progress.runs + 1)) {
      const { plan, outcome } = outcomes.get(progress.runs + 1)!;
      progress = addOutcome(progress, plan, outcome);
      outcomes.delete(progress.runs);
      if (outcome.kind === 'failed') failure = outcome.failure;
      onProgress?.(progress);
    }
  }

  async function work(tryPlan: (typeof stoppable)[number]): Promise<void> {
    while (nextRun <= lastRun) {
      const run = nextRun++;
      const plan = search.createPlan(seed, run);
      const outcome = await tryPlan(plan).catch((error) => {
        lastRun = 0;
        throw error;
      });
      if (outcome === undefined) return;
      outcomes.set(run, { plan, outcome });
      if (outcome.kind === 'failed') lastRun = Math.min(lastRun, run);
      countInOrder();
    }
  }

  await Promise.all(stoppable.map(work));
  if (failure === undefined) return progress;
  const fromMoves = failure.plan.moves.length;
  const onShrunk = ({ plan }: PlanFailure) =>
    onProgress?.({ ...progress, shrinking: { fromMoves, moves: plan.moves.length } });
  onShrunk(failure);
  return { ...progress, bug: await shrinkFailure(search, failure, stoppable[0]!, onShrunk) };
}
