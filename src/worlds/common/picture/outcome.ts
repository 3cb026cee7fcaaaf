import { formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Micros, TraceEntry, WorldTypes, WorldView } from '#engine/simulation/kernel/types.ts';
import type { SeriesTone } from '#engine/simulation/metrics/metric.ts';
import type { ProducerData } from '../model/producer.ts';
import type { LeftoverCounter } from './leftovers.ts';
import type { OutcomeWords } from './outcomeWords.ts';
import type { PlaygroundMoment } from './playgroundMoment.ts';

/** One figure by which a playground's run is judged. Each has a meter. */
export type Outcome<W extends WorldTypes = WorldTypes, MetricId extends string = string> = {
  /** The id of its metric, as listed in a fix's `improves` and `worsens`. */
  readonly id: MetricId;
  readonly label: string;
  /** A client is told of `refused` work, or it is kept. No client feels what is `internal`, such as the term. */
  readonly kind: 'done' | 'waiting' | 'refused' | 'failed' | 'wrong' | 'internal';
  /** Set for a level, which is normal below this value. Any other outcome is a total. */
  readonly limit?: number;
  /** After *Keep playing* and in a story, the limit rises to this, because a larger or slower system holds more. */
  getLimit?(parameters: W['params']): number;
  /** Whether a run that starts with these parameters has it. */
  appliesTo?(parameters: W['params']): boolean;
  /** What differs in a run that starts with these parameters. */
  adapt?(parameters: W['params']): Partial<Outcome<W, MetricId>> | undefined;
  /** A level below this is no gain. */
  readonly floor?: number;
  readonly unit?: 'ms';
  /** Replaces the unit's format. */
  format?(amount: number): string;
  /** The amount that counts as one event when two runs are compared. The default is 1. */
  readonly step?: number;
  /** The total counts from the run's start, as the picture and *Details* do, and not from the opening. */
  readonly countsFromStart?: boolean;
  /** It gets a meter only once it has happened. */
  readonly isRare?: true;
  /** Too much work causes it, so more capacity can help. */
  readonly isOverload?: true;
  /** For a level: above its limit, work has piled up, which takes time to clear. */
  readonly isBacklog?: true;
  /** The harm that causes it, and so is named first if both occur. */
  readonly causeId?: MetricId;
  /** For a counted harm: tells apart the cases whose work was already under way at a change. */
  readonly leftovers?: LeftoverCounter<W>;
  /** For work done: what comes in, if that is not a job. */
  readonly arrival?: string;
  /** What it counts or measures, as a sentence names it: "lost job", "wait", "downtime". */
  readonly noun: string;
  /** The default is `noun` with an "s". */
  readonly plural?: string;
  readonly words?: OutcomeWords;
  /** For a total that lags behind the picture: its meter shows this share instead, which is normal from `minShare` up. */
  readonly gauge?: { readonly metricId: MetricId; readonly minShare: number };
  /** Its meter charts these rates, instead of its total. */
  readonly rates?: readonly { readonly metricId: MetricId; readonly label: string; readonly tone: SeriesTone }[];
  /** Replaces the metric's value. */
  read?(moment: PlaygroundMoment<W>): number;
  /** For a level whose meter holds its peak for a while: the level without that memory. */
  readCurrent?(moment: PlaygroundMoment<W>): number;
  /** A level, or a total's rise: "3 jobs lost". Without it, the status line never names the outcome. */
  describe?(amount: number): string;
  /** For a total whose cases stay until somebody acts. */
  describeRemaining?(amount: number): string;
  /** The case that *Why?* traces. The default is in the world's `caseFinders`. */
  findSubject?(recent: readonly TraceEntry<W>[], moment: PlaygroundMoment<W>): WhySubject | undefined;
};

/** A story needs words for whatever a client can feel. */
export type SetupOutcome<W extends WorldTypes = WorldTypes, MetricId extends string = string> = Outcome<W, MetricId> &
  ({ readonly kind: 'internal' } | { readonly words: OutcomeWords });

/** Short enough for a meter, which has no room for minutes and seconds. */
export const formatSeconds = (ms: number): string =>
  ms < 1_000 ? formatMs(ms) : `${Number((ms / 1_000).toFixed(ms < 100_000 ? 1 : 0))} s`;

export const formatOutcome = ({ unit, format }: Pick<Outcome, 'unit' | 'format'>, amount: number): string =>
  (format ?? (unit === 'ms' ? formatSeconds : formatCount))(amount);

/** A set-up's own outcomes, and a rare one for each other harm that a link, a scenario or a tool can cause. */
export const withRareHarms = <Column extends Pick<Outcome, 'id' | 'isRare'>>(
  own: readonly Column[],
  harms: readonly Column[],
): readonly Column[] => [
  ...own,
  ...harms.filter((harm) => !own.some(({ id }) => id === harm.id)).map((harm) => ({ ...harm, isRare: true as const })),
];

/** As captions and the timeline write it, as far as a meter has room. */
export const formatGap = (ms: number): string => (ms < 10_000 ? formatMs(ms) : formatSeconds(ms));

/** The time without a leader. Every run starts with an election, which counts only if it takes longer than `normalMs`. */
export function getLeaderlessMs(
  periods: { readonly sinceMicros: Micros | undefined; readonly totalMicros: Micros; readonly firstMicros?: Micros },
  nowMicros: Micros,
  normalMs: number,
): number {
  const { sinceMicros = nowMicros, totalMicros, firstMicros = nowMicros } = periods;
  const startupMicros = microsToMs(firstMicros) <= normalMs ? firstMicros : 0;
  return microsToMs(totalMicros + nowMicros - sinceMicros - startupMicros);
}

export const LEADERS = {
  id: 'leadersNow',
  label: 'Leaders',
  kind: 'internal',
  limit: 2,
  floor: 1,
  step: 0.25,
  noun: 'leader',
} as const;

/** A total that reads as "3 jobs lost". Within a sentence, it reads as "3 lost jobs", unless it has another `name`. */
export const total = <Kind extends Outcome['kind'], Id extends string>(
  kind: Kind,
  id: Id,
  label: string,
  noun: string,
  verb: string,
  name = `${verb} ${noun}`,
) => ({
  id,
  label,
  kind,
  countsFromStart: kind !== 'internal',
  noun: name,
  describe: (count: number) => `${count === 0 ? `No ${noun}` : formatCounted(count, noun)} ${verb}`,
});

/** Job ids that can be counted without listing them, because a backlog may have many thousands. */
export type JobIds = Pick<ReadonlySet<number>, 'size' | 'has'>;

/** The uploads that have not got through, for which a client waits as it does for an accepted job. */
export function listRetriedUploadIds(view: WorldView, acceptedIds: JobIds): readonly number[] {
  const pending = getProcesses(view, 'producer').flatMap(
    ({ data }) => (data as ProducerData | undefined)?.pending ?? [],
  );
  const retriedIds = new Set(pending.filter(({ tries }) => tries > 1).map(({ item }) => item.id));
  return [...retriedIds].filter((id) => !acceptedIds.has(id));
}

export function listUnfinishedIds(view: WorldView, acceptedIds: readonly number[]): readonly number[] {
  const accepted = new Set(acceptedIds);
  return [...accepted, ...listRetriedUploadIds(view, accepted)];
}
