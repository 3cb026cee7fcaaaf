import type { CommandOf, ParamOverrides, WorldTypes } from '../kernel/types.ts';
import type { Comparison, Scenario, ScenarioEntry } from './types.ts';

/** What a library scenario says of itself; the rest are the house values of its world. */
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

/** More jobs come from then on, without end: the question's have settled, and what is done goes on to have an effect. */
export const moreComeFrom = (atMs: number) => ({ atMs, do: 'set', parameter: 'itemCount', value: 0 }) as const;
