import type { CommandOf, Parameters, ParamOverrides, WorldTypes } from '../kernel/types.ts';
import type { PlaygroundId } from './playgroundPreset.ts';
import type { Comparison, Expectation, RunCondition, Scenario, ScenarioEntry, Stop } from './types.ts';

/** A scenario whose id is part of its type, so that `tsc` can check the tables that name it. */
export type LibraryScenario<Id extends string> = Scenario & { readonly preset: Id };

/** The definition of a library scenario. Omitted fields take its world's defaults. */
export type Preset<W extends WorldTypes, MetricId extends string> = Partial<
  Omit<
    Scenario,
    'format' | 'world' | 'preset' | 'parameters' | 'script' | 'compare' | 'offers' | 'expects' | 'stops' | 'shownWhen'
  >
> & {
  readonly parameters?: ParamOverrides<W>;
  readonly script?: readonly ScenarioEntry<W>[];
  /** The bet is about the first side, unless `worlds/registry/scenarios/questionSides.ts` lists the preset. */
  readonly compare?: Comparison<W>;
  readonly offers?: readonly CommandOf<W>[];
  readonly expects?: readonly Expectation<MetricId>[];
  readonly stops?: readonly Stop<MetricId>[];
  readonly title: string;
  readonly question: string;
  readonly answers: NonNullable<Scenario['answers']>;
  readonly watch: string;
  /** Without it, the verdict comes at the run's end, as for a tuned goal. */
  readonly shownWhen?: RunCondition<MetricId>;
};

/**
 * A script entry that makes jobs arrive without limit from then on, so that user actions still have an effect after the
 * question's jobs have settled.
 */
export const unlimitedJobsFrom = (atMs: number) => ({ atMs, do: 'set', parameter: 'itemCount', value: 0 }) as const;

/** The definition of a playground's preset, which has no script, question or stops. */
export type PlaygroundPreset<W extends WorldTypes> = Pick<Scenario, 'title' | 'seed' | 'speed' | 'headline'> & {
  readonly opensAtMs: number;
  readonly parameters: ParamOverrides<W>;
};

/** A playground is one minute of viewing long, and grows while it plays. */
export function playgroundScenario<W extends WorldTypes>(
  world: string,
  id: PlaygroundId,
  preset: PlaygroundPreset<W>,
): LibraryScenario<PlaygroundId> {
  const parameters = preset.parameters as Parameters;
  return { ...preset, format: 1, world, preset: id, untilMs: 60_000 * preset.speed, parameters, script: [] };
}

/** Expects each metric of a comparison to have exactly these values, on the first and the second side. */
export const expectBySide = <MetricId extends string>(
  atMs: number,
  values: { readonly [id in MetricId]?: readonly [first: number, second: number] },
): Expectation<MetricId>[] =>
  (Object.keys(values) as MetricId[]).flatMap((figure) => {
    const [first, second] = values[figure]!;
    return [
      { side: 'first', figure, atMs, min: first, max: first },
      { side: 'second', figure, atMs, min: second, max: second },
    ];
  });
