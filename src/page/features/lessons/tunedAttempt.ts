import type { Goal } from '#engine/curriculum/goal.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { VerdictMoment } from '../session/playToVerdict.ts';

export type JudgedFigure = { readonly figure: string; readonly value: number | undefined; readonly isMet: boolean };

/** A finished run of a tuned goal. */
export type TunedAttempt = {
  /** The controls' values, in their order. */
  readonly values: readonly number[];
  /** One for each condition of `when`. */
  readonly figures: readonly JudgedFigure[];
};

export function judgeAttempt(world: World, { when }: Goal, { scenario, metrics }: VerdictMoment): TunedAttempt {
  const values = getStageActions(world, scenario).flatMap((action) =>
    action.kind === 'parameter' ? Number(scenario.parameters[action.parameter]) : [],
  );
  const figures = when.map(({ figure = '', min = -Infinity, max = Infinity }) => {
    const value = metrics?.get(figure)?.value;
    return { figure, value, isMet: value !== undefined && value >= min && value <= max };
  });
  return { values, figures };
}

const haveSameValues = (first: TunedAttempt, second: TunedAttempt): boolean =>
  first.values.every((value, index) => value === second.values[index]);

/** The same values give the same run, so only the latest of repeated attempts is kept. */
export const getDistinctAttempts = (attempts: readonly TunedAttempt[]): readonly TunedAttempt[] =>
  attempts.filter((attempt, index) => !attempts.slice(index + 1).some((later) => haveSameValues(attempt, later)));
