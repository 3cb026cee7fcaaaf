import type { MeterQuestion } from '#engine/narration/waits.ts';
import type { Answer, WhySubject } from '#engine/narration/why.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import type { Scenario, SideName } from '#engine/simulation/scenarios/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import type { PlaygroundAlarm } from '#worlds/common/picture/playground.ts';

/** What *Why?* says about the latest fix, before its steps. */
export type FixNote = { readonly kind: 'backfired' | 'earlierCase' | 'purpose' | 'cost'; readonly text: string };

/** A question about a playground's status line, or about one of its meters. */
export type AskedScore = {
  readonly kind: 'score';
  readonly fact: string;
  readonly asked: Outcome | undefined;
  /** Set if the user pressed a meter. */
  readonly meterId?: string | undefined;
  /** Set if the question is about a state, such as having no leader. */
  readonly state: PlaygroundAlarm | undefined;
  /** False for a meter with which nothing is wrong. */
  readonly isHarm: boolean;
  readonly meter: MeterQuestion;
  /** The measured arrivals and completions, for a meter of work done. */
  readonly flow: string | undefined;
  readonly fixNote: FixNote | undefined;
};

/** What the status line names: a raised alarm, or a violated guarantee. */
export type AskedStatus =
  | AskedScore
  | { readonly kind: 'alarm'; readonly alarm: PlaygroundAlarm }
  | { readonly kind: 'violation'; readonly id: string };

/** A "Why?" question, and as much of its answer as has arrived. */
export type WhyQuery = {
  readonly id: number;
  readonly about: WhySubject;
  /** Set if the question is about the status line. */
  readonly status?: AskedStatus | undefined;
  /** The playhead at the time of the question. */
  readonly askedMicros: Micros;
  /** The value of the `why` key in a link that asks this question again. */
  readonly linkValue: string;
  /** The scenario at the time of the question. */
  readonly scenario: Scenario;
  readonly side: SideName;
  /** The answer knows the run up to here. */
  readonly knownMicros: Micros;
  readonly answer: Answer | undefined;
  /** The steps, the cause or the fixes are still pending. */
  readonly isLoading: boolean;
  readonly hasFailed?: true;
  /** Set if it failed because the run has too many events. */
  readonly limit?: EventLimit | undefined;
};
