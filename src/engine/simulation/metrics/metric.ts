import type { EntryKind, Fold, Micros, WorldTypes, WorldView } from '../kernel/types.ts';
import type { JobLocation } from './jobLocations.ts';

export type MetricUnit = 'count' | 'perSecond' | 'ms' | 'ratio' | 'share';

/** One number with its label. `value` is undefined if nothing was measured yet (an average over no jobs). */
export type MetricValue<Id extends string = string> = {
  /** The name in the CLI: `completions`, `timeInSystemP95Ms`. */
  readonly id: Id;
  /** The name in the UI: "Completed". */
  readonly label: string;
  readonly unit: MetricUnit;
  readonly value: number | undefined;
  /** The time that it covers: the whole run so far, the sliding window, or this instant. */
  readonly window: 'run' | 'sliding' | 'now';
  /** Lists for people leave it out while it is zero. JSON always has it. */
  readonly isRare?: true;
};

/** The ids that a `getValues` function reports. Code that names a metric uses them, so that a typo fails to compile. */
export type MetricIdOf<GetValues extends (...args: never) => readonly MetricValue[]> =
  ReturnType<GetValues>[number]['id'];

/** The state that a line shows. It decides the colour. `neutral` is the text colour, for lag, backlog and latency. */
export type SeriesTone = 'active' | 'working' | 'suspect' | 'failed' | 'delayed' | 'duplicate' | 'waiting' | 'neutral';

/** One line of a chart: samples at equal steps of simulated time; undefined if there was nothing to measure. */
export type Series = {
  readonly id: string;
  readonly label: string;
  readonly unit: MetricUnit;
  readonly tone: SeriesTone;
  /** Sample k stands for the bucket that ends at (k + 1) × stepMicros. */
  readonly stepMicros: Micros;
  readonly values: readonly (number | undefined)[];
};

/** A line and its chart. The chart's title is the question that it answers. Lines of one chart share their axes. */
export type ChartSeries = Series & { readonly chart: string };

/** A period of the run with one leader, one fault or one state of a group. A period without length is drawn as a mark. */
export type Band = {
  readonly kind:
    | 'leader'
    | 'nobody'
    | 'two'
    | 'unnoticed'
    | 'rebalance'
    | 'split'
    | 'cut'
    | 'paused'
    | 'down'
    | 'draining'
    | 'stopped'
    | 'lost';
  readonly fromMicros: Micros;
  /** Undefined while it continues. */
  readonly toMicros: Micros | undefined;
  /** What happens, without the time: "server-2 leads term 3". */
  readonly words: string;
  /** Why it began or ended. */
  readonly because?: string | undefined;
  /** Shorter texts for the timeline, the longest first. */
  readonly short: readonly string[];
  /** The term or the token of a leader. It decides the colour. */
  readonly term?: number;
  /** Nobody leads in effect, but at some time in it a server leads without a quorum. */
  readonly hasStaleLeader?: boolean;
  /** The job that was lost. */
  readonly jobId?: number;
};

/** The timeline's mark for a lost job. */
export function toLossBand(
  { itemId, atMicros, because }: { readonly itemId: number; readonly atMicros: Micros; readonly because: string },
  jobNoun = 'job',
  predicate = 'is lost',
): Band {
  const words = `${jobNoun} ${itemId} ${predicate}`;
  return { kind: 'lost', fromMicros: atMicros, toMicros: atMicros, words, because, short: [], jobId: itemId };
}

/** A fold that computes metric values and time series from the trace. */
export interface Metric<S = unknown, W extends WorldTypes = WorldTypes, Kind extends EntryKind<W> = EntryKind<W>>
  extends Fold<S, W, Kind> {
  /** The metric values at the given time. */
  getValues(state: S, nowMicros: Micros): readonly MetricValue[];
  /** With `nowMicros`, a world whose runs have long lulls continues its lines beyond the latest entry. */
  series?(state: S, nowMicros?: Micros): readonly ChartSeries[];
  /** For the timeline and the list of leaders, the oldest first. Later ones are drawn over earlier ones. */
  bands?(state: S): readonly Band[];
  /** Captions quote its bands, so a playground's narrator runs it too. */
  readonly isNarrated?: true;
  /** Where the jobs are at an instant, in the order in which jobs pass through the locations. */
  jobPlaces?(view: WorldView<W>, state: S): readonly JobLocation[];
  /** False if no process of this run works on jobs, so that their locations would mislead. */
  hasJobs?(view: WorldView<W>): boolean;
}
