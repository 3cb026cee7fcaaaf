import type { CommandOf, ParamOverrides, WorldTypes } from '../kernel/types.ts';
import type { Comparison, Scenario, ScenarioEntry } from './types.ts';

/** The definition of a library scenario. Omitted fields take its world's defaults. */
export type Preset<W extends WorldTypes = WorldTypes> = Partial<
  Omit<Scenario, 'format' | 'world' | 'preset' | 'parameters' | 'script' | 'compare' | 'offers'>
> & {
  readonly parameters?: ParamOverrides<W>;
  readonly script?: readonly ScenarioEntry<W>[];
  readonly compare?: Comparison<W>;
  readonly offers?: readonly CommandOf<W>[];
  readonly title: string;
  readonly question: string;
  readonly answers: NonNullable<Scenario['answers']>;
  readonly watch: string;
  readonly shownWhen: NonNullable<Scenario['shownWhen']>;
};

/**
 * A script entry that makes jobs arrive without limit from then on, so that user actions still have an effect after the
 * question's jobs have settled.
 */
export const unlimitedJobsFrom = (atMs: number) => ({ atMs, do: 'set', parameter: 'itemCount', value: 0 }) as const;
