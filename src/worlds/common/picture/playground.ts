import type { HarmRules } from '#engine/failures/harmRules.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import type { Address, ProcessKind, TraceEntry, WorldTypes, WorldView } from '#engine/simulation/kernel/types.ts';
import type { JobLocation } from '#engine/simulation/metrics/jobLocations.ts';
import type { Outcome } from './outcome.ts';
import type { PlaygroundMoment } from './playgroundMoment.ts';
import type { Setup } from './setup.ts';

export type { PlaygroundMoment };

/** All that the page needs to open a run as a playground. */
export type Playground = PlaygroundBase & Omit<Setup, 'outcomes'> & { readonly outcomes: readonly Outcome[] };

/** What a world's set-ups share. `Kind` is a type parameter of its own, so that one world's playground fits the general type. */
export type PlaygroundBase<
  W extends WorldTypes = WorldTypes,
  MetricId extends string = string,
  Kind extends string = ProcessKind<W>,
> = {
  /** The status line names the first that applies. */
  readonly alarms: readonly PlaygroundAlarm<W, MetricId>[];
  /** By outcome id, for the outcomes without a `findSubject` of their own. */
  readonly caseFinders: { readonly [Id in MetricId]?: CaseFinder<W> };
  /** The harms whose cases *Why?* recognises, and the world's own faults. */
  readonly harmRules: Pick<HarmRules, 'harms' | 'faultCommands' | 'getJobId'>;
  /** The kinds of process that stand for the outside world. Only Inspect and the menu apply to them. */
  readonly externalKinds: readonly Kind[];
  /** By kind of process: a story's `system` if it blames a part that the setup's sentence doesn't introduce. */
  readonly systemByKind?: { readonly [kind: string]: string };
  /** By their name in the layout, the parts that a story's picture has only if the story involves one of these things. */
  readonly optionalParts?: { readonly [name: string]: Involvement<Kind, MetricId> };
  /** The kinds of process whose jobs a click lists, and what such a process holds. */
  readonly queues?: {
    readonly kinds: readonly Kind[];
    list(
      address: Address,
      frame: { readonly view: WorldView<W>; fold<State>(id: string): State },
    ): readonly JobLocation[];
  };
};

/** Kinds of process, verbs of commands, names of parameters and ids of outcomes. */
export type Involvement<Kind extends string = string, MetricId extends string = string> = {
  readonly kinds?: readonly Kind[];
  readonly commands?: readonly string[];
  readonly parameters?: readonly string[];
  readonly outcomes?: readonly MetricId[];
};

/** Finds the case that *Why?* traces. It is called only for a total that has risen within `recent`. */
type CaseFinder<W extends WorldTypes = WorldTypes> = NonNullable<Outcome<W>['findSubject']>;

/** A lasting state that the status line names. It needs a metric with its condition, or `applies`, or both. */
export type PlaygroundAlarm<W extends WorldTypes = WorldTypes, MetricId extends string = string> = {
  readonly metricId?: MetricId;
  /** The colour of the status line's icon, if not the text colour. */
  readonly tone?: 'failed';
  readonly when?: { readonly kind: 'zero' } | { readonly kind: 'atLeast'; readonly threshold: number };
  /** The outcome that measures the state, and that its offers must not worsen. */
  readonly outcomeId?: MetricId;
  /** The state stops the whole service, so it comes before the outcomes. */
  isOutage?(moment: PlaygroundMoment<W>): boolean;
  applies?(moment: PlaygroundMoment<W>): boolean;
  /** `level` is the metric's value. */
  describe(level: number, moment: PlaygroundMoment<W>): string;
  /** What *Why?* asks about. `recent` is the trace of the last five seconds of viewing, oldest first. */
  findSubject(recent: readonly TraceEntry<W>[], moment: PlaygroundMoment<W>): WhySubject;
};
