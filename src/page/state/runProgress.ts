import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { RunCondition, Scenario } from '#engine/simulation/scenarios/types.ts';
import { isRunConditionMet, type ViewedRun } from '#runs/playback/runCondition.ts';
import type { SessionState } from '#runs/playback/types.ts';

/**
 * Whether playback has started. Until then, nothing on the page may give away the answer. A pending seek counts, so that
 * a link to a later moment never flashes the bet.
 */
export function hasBegun({
  opened,
  playing,
  viewMicros,
  pendingSeekMicros = 0,
}: Pick<SessionState, 'opened' | 'playing' | 'viewMicros' | 'pendingSeekMicros'>): boolean {
  return playing || Math.max(viewMicros, pendingSeekMicros) > msToMicros(opened.opensAtMs ?? 0);
}

/** Until a run with a question begins, the picture and the cards leave out what would give away its answer. */
export const isBetOpen = (state: SessionState): boolean =>
  state.scenario.question !== undefined && !state.isPlayground && !hasBegun(state);

/**
 * Whether the run has revealed the answer to the scenario's question. Without `shownWhen`, that is at the end of the
 * run.
 */
export function isAnswerRevealed({ shownWhen }: Scenario, run: ViewedRun): boolean {
  return shownWhen === undefined ? run.viewMicros >= run.untilMicros : isRunConditionMet(shownWhen, run);
}

/** Decides a run that has no question of its own: a goal, or a wrong fix. */
export type VerdictRule = {
  /** All hold at once. In a comparison, they are about the second side. */
  readonly when: readonly RunCondition[];
  /** Ends the run without `when`. */
  readonly isLost?: (run: ViewedRun) => boolean;
  /** The run's end decides nothing, because the next step by hand extends it. */
  readonly isUntimed?: boolean;
  /** `when` counts only at the run's end. */
  readonly isJudgedAtEnd?: boolean;
};

export const isRuleMet = ({ when, isJudgedAtEnd }: VerdictRule, run: ViewedRun): boolean =>
  (!isJudgedAtEnd || run.viewMicros >= run.untilMicros) && when.every((condition) => isRunConditionMet(condition, run));

export const isRuleMissed = ({ isLost }: VerdictRule, run: ViewedRun): boolean => isLost?.(run) ?? false;
