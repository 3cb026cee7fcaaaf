import type { NamedFailure } from '#engine/narration/fix.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';

/** A moment of the run, and a text that names what the picture highlights there. */
export type Still = { readonly atMicros: Micros; readonly subject: string };

/** Its text has time links (`timeLink`). A `case` step is one of those with which *Why?* traces an example. */
export type StoryStep = Still & {
  readonly kind: 'action' | 'case' | 'fix' | 'survival' | 'ending';
  readonly text: string;
};

export type ChartLine = {
  /** A `cost` is another harm, in the run with the fix. */
  readonly kind: 'actual' | 'withFix' | 'withoutFix' | 'withoutFault' | 'cost';
  readonly label: string;
  /** At the chart's `times`. */
  readonly values: readonly number[];
  /** The total or the peak. */
  readonly figure: string;
  /** Set for downtime, which is drawn as these periods. */
  readonly gaps?: readonly { readonly fromMicros: Micros; readonly toMicros: Micros }[];
};

export type ChartMark = {
  readonly kind: 'fault' | 'repair' | 'fix';
  readonly atMicros: Micros;
  readonly label: string;
};

/** One harm over time. The actual run's line comes first. */
export type Chart = {
  readonly title: string;
  readonly times: readonly Micros[];
  readonly lines: readonly ChartLine[];
  /** Set if the lines are shares that fail, in percent. Their figures are still totals. */
  readonly isShare?: true;
  readonly marks: readonly ChartMark[];
  /** The text alternative. */
  readonly description: string;
};

/** The decisive moments of the run with the fix. */
export type SecondAct = {
  /** As it stands after "with": "health checks". */
  readonly fixName: string;
  /** What the figures measure. */
  readonly title: string;
  readonly scenario: Scenario;
  /** Each has the figure so far, and that of the run without the fix. */
  readonly steps: readonly (StoryStep & { readonly figure: string; readonly otherFigure: string })[];
};

/** A story as plain data, so that a worker can draft it. */
export type Story = {
  readonly kind:
    | 'harm'
    | 'outage'
    | 'mitigation'
    | 'violation'
    | 'prevention'
    | 'failover'
    | 'slowdown'
    | 'survival'
    | 'calm';
  /** The sentence in `detail` that says that the work has stopped. An `outage` says so in its headline instead. */
  readonly stoppage: string | undefined;
  /** The meter that the story is about. */
  readonly outcomeId: string;
  readonly headline: string;
  /** The part of the headline that names the harm, or its absence. */
  readonly emphasis: string;
  /** A second cause, or a harm that is as bad. */
  readonly detail: string | undefined;
  /** The named failure that accounts for most of the harm. */
  readonly failure: NamedFailure | undefined;
  /** The mechanism. */
  readonly why: string | undefined;
  /** What the fix does, its name, its result and its cost. */
  readonly help: string | undefined;
  /** The meters that this run's story could be about. */
  readonly harms: readonly { readonly outcomeId: string; readonly label: string }[];
  /** What came of a fix that the run has, if it didn't help. */
  readonly failedAttempt: string | undefined;
  /** Undefined unless the story has a harm and its mechanism. */
  readonly chart: Chart | undefined;
  readonly secondAct: SecondAct | undefined;
  /** The run allowed so few replays that the story may lack its cause. */
  readonly isLarge: boolean;
  /** What the system is. */
  readonly system: string;
  /** The summary's picture. */
  readonly still: Still;
  /** What the picture leaves out. */
  readonly hiddenParts: readonly string[];
  /** The question that the `case` steps answer. */
  readonly question: string | undefined;
  /** In time order. Where a step tells several things, each has a line. */
  readonly steps: readonly StoryStep[];
  /** For a run in which nothing broke: the setup's first fault, to follow the story's end. */
  readonly firstFault: { readonly label: string; readonly entries: readonly ScenarioEntry[] } | undefined;
  /** Every action, as a sentence with its time. */
  readonly actions: readonly string[];
};

export const isUnharmed = ({ kind, stoppage }: Pick<Story, 'kind' | 'stoppage'>): boolean =>
  stoppage === undefined && (kind === 'prevention' || kind === 'survival' || kind === 'calm');

export const isGoodNews = (story: Story): boolean =>
  isUnharmed(story) || story.kind === 'failover' || story.kind === 'mitigation';
