import { formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import type { Parameters } from '../kernel/types.ts';
import type { Band } from '../metrics/metric.ts';
import type { Scenario } from './types.ts';

/** How bad a harm is. A higher number is worse. `waste` includes churn, and `failedJobs` includes stuck ones. */
export const SEVERITY = { waste: 1, delay: 2, failedJobs: 3, wrongData: 4 } as const;
export type Severity = (typeof SEVERITY)[keyof typeof SEVERITY];

/** Something bad that a run can have more or less of. Causes and fixes are judged by these amounts. */
export type Harm<Id extends string = string> = {
  /** The id of its metric. That of a `flag` is an invariant's. */
  readonly id: Id;
  readonly severity: Severity;
  /** `jobs` are weighed against each other by number. A `backlog` is jobs too, but a small one is normal. */
  readonly unit: 'jobs' | 'backlog' | 'count' | 'ms' | 'flag';
  /** What it counts, if it is a count: "lost jobs". */
  readonly plural?: string;
  /** What became of the jobs that it counts. `failed` includes refused and dead-lettered ones. It decides the colour. */
  readonly outcome?: 'lost' | 'failed' | 'duplicate';
  /** The invariants whose violations it measures by degree. */
  readonly invariantIds?: readonly string[];
  /** It is what remains of a worse harm, so it is not listed as the price of removing that. */
  readonly isResidual?: true;
  /** Set if it is no total, and so says nothing about a part of the run. */
  readonly statistic?: 'percentile' | 'maximum';
  /** The run's settings give up its invariant on purpose, so it is told only if nothing worse happened. */
  readonly isWaived?: true;
  /** Says when it is worse than its severity. The run can't tell, so an answer about the run always mentions it. */
  readonly caveat?: string;
  /** The settings whose purpose it is, as health checks take workers out. For a fix that changes one, it is no price. */
  readonly intendedBy?: readonly string[];
  /** Absent if every run of its world can have it. */
  appliesTo?(scenario: Pick<Scenario, 'parameters' | 'script'>): boolean;
  /** The smallest amount that matters, if the unit's usual one doesn't fit. */
  getFloor?(parameters: Parameters): number;
  /** A delay of this length outranks it, despite its severity. */
  getWorseDelayMs?(parameters: Parameters): number;
  /** The part of the metric's value that a healthy run has too. */
  getNormalAmount?(bands: readonly Band[], parameters: Parameters): number;
  /** For a list of effects: "no dead letters", "the slowest jobs take 10 min". */
  describe(amount: number): string;
  /** Opens an answer, in the past tense and without a full stop: "20 jobs went to the dead-letter queue". */
  summarize(amount: number): string;
};

type Overrides = Partial<Omit<Harm, 'id' | 'severity'>>;

/** "1 job was", "3 jobs were". */
export const countedWere = (count: number, noun: string): string =>
  `${formatCounted(count, noun)} ${count === 1 ? 'was' : 'were'}`;

/** A harm that is counted. `noun` is its singular, and its plural if that needs more than an "s". */
export function countedHarm<Id extends string>(
  id: Id,
  severity: Severity,
  noun: string | readonly [singular: string, plural: string],
  overrides?: Overrides,
): Harm<Id> {
  const [singular, plural] = typeof noun === 'string' ? [noun, `${noun}s`] : noun;
  const describe = (count: number) => (count === 0 ? `no ${plural}` : formatCounted(count, singular, plural));
  const summarize = (count: number) => `There ${count === 1 ? 'was' : 'were'} ${describe(count)}`;
  return { id, severity, unit: 'count', plural, describe, summarize, ...overrides };
}

export const formatAmount = ({ unit }: Pick<Harm, 'unit'>, amount: number): string =>
  unit === 'ms' ? formatMs(amount) : formatCount(amount);

/** A harm that is a duration. Its texts get the formatted duration. */
export function durationHarm<Id extends string>(
  id: Id,
  severity: Severity,
  texts: { describe(duration: string): string; summarize(duration: string): string },
  overrides?: Overrides,
): Harm<Id> {
  const [describe, summarize] = [texts.describe, texts.summarize].map((text) => (ms: number) => text(formatMs(ms)));
  return { id, severity, unit: 'ms', describe: describe!, summarize: summarize!, ...overrides };
}

/** The violation of an invariant that no metric measures. */
export const invariantHarm = <Id extends string>(id: Id, severity: Severity, title: string): Harm<Id> => ({
  id,
  severity,
  unit: 'flag',
  invariantIds: [id],
  describe: (amount) => `“${title}” ${amount === 0 ? 'holds' : 'is violated'}`,
  summarize: () => `“${title}” was violated`,
});
