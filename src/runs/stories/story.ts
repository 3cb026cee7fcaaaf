import type { WhySubject } from '#engine/narration/why.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';

/** A moment of the run, and a text that names what the picture highlights there. */
export type Still = { readonly atMicros: Micros; readonly subject: string };

/** Its text has time links (`timeLink`). A `case` step is one of those with which *Why?* traces an example. */
export type StoryStep = Still & {
  readonly kind: 'action' | 'case' | 'fix' | 'survival' | 'ending';
  readonly text: string;
};

/** What *Try it* makes of the run. */
export type FixTrial = {
  /** The whole script of the replay. */
  readonly script: readonly ScenarioEntry[];
  /** When the script has the fix. */
  readonly atMicros: Micros;
  /** Its control under *Fix it*. */
  readonly rowId: string | undefined;
  /** Shortly before the trouble. */
  readonly watchMicros: Micros;
  /** The fixes of the world's catalogue that it is a form of. */
  readonly fixIds: readonly string[];
};

/** One replay. Only a `cure` is green. A `falseCure` only postpones or moves the harm. */
export type Bar = {
  readonly kind: 'actual' | 'withoutFault' | 'withoutFix' | 'cure' | 'falseCure';
  readonly label: string;
  readonly amount: number;
  readonly figure: string;
  readonly note?: string | undefined;
  readonly trial?: FixTrial;
};

export type Comparison = {
  /** The figure that the bars show: "Timeouts". */
  readonly title: string;
  readonly bars: readonly Bar[];
  readonly note: string | undefined;
};

/** A story as plain data, so that a worker can draft it. */
export type Story = {
  readonly kind: 'harm' | 'violation' | 'prevention' | 'slowdown' | 'survival' | 'calm';
  /** The meter that the story is about. */
  readonly outcomeId: string;
  readonly headline: string;
  /** The part of the headline that names the harm, or its absence. */
  readonly emphasis: string;
  /** A second harm, or why the system survived. */
  readonly detail: string | undefined;
  /** The mechanism. */
  readonly why: string | undefined;
  /** What the fix does, its name, its result and its cost. */
  readonly help: string | undefined;
  /** The meters that this run's story could be about, the worst first. */
  readonly harms: readonly { readonly outcomeId: string; readonly label: string }[];
  /** What the harm is. */
  readonly meaning: string | undefined;
  /** What the system is. */
  readonly system: string;
  /** The summary's picture. */
  readonly still: Still;
  /** What the picture leaves out. */
  readonly hiddenParts: readonly string[];
  /** The question that the `case` steps answer. */
  readonly question: string | undefined;
  /** The case that those steps trace, and the moment by which it had happened. */
  readonly example: { readonly about: WhySubject; readonly knownMicros: Micros } | undefined;
  /** In time order. Where a step tells several things, each has a line. */
  readonly steps: readonly StoryStep[];
  readonly comparison: Comparison;
  /** Every action, as a sentence with its time. */
  readonly actions: readonly string[];
};

export const isGoodNews = ({ kind }: Story): boolean => kind === 'prevention' || kind === 'survival' || kind === 'calm';
