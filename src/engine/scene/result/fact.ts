import type { Address, Micros, Parameters, TraceEntry } from '../../simulation/kernel/types.ts';
import type { Tone } from '../scene.ts';

/** Ranks the facts of one world. A higher number is worse. */
export const FACT_SEVERITY = { minor: 1, moderate: 2, serious: 3, severe: 4, critical: 5 } as const;

/** Something that happened in a run, in the learner's words. All text is plain. */
export type ResultFact = {
  /** Evidence selects facts by their kind. */
  readonly kind: string;
  /** What happened: "reply lost". In the ledger, it follows the process's name: "writes x=1". */
  readonly label: string;
  /** Replaces `label` where that doesn't fit. */
  readonly shortLabel?: string;
  readonly tone: Tone;
  /** A fact without a process and a job concerns all: it is a band behind the lanes, and a divider in the ledger. */
  readonly process?: Address;
  readonly job?: number;
  /** The trace entry that began it, by which a `ViolationWindow` names it. */
  readonly entryId?: number;
  /** Puts it into a further lane of its process. The name follows the process's: "assigns". */
  readonly lane?: string;
  readonly fromMicros: Micros;
  /** The end of a period, or the playhead while it lasts. */
  readonly toMicros?: Micros;
  /**
   * How lanes draw it. By default, a period is a bar and a moment is a dot. A `card` is a moment that shows its
   * `shortLabel`. A `total` stands at its row's end, or above the drawing if it concerns all.
   */
  readonly shape?: 'solid' | 'dashed' | 'line' | 'bracket' | 'cross' | 'card' | 'total';
  /** A level from this moment on, such as a queue's length. A chart draws one line for each label. */
  readonly value?: number;
  /** How it ended: "OK", "gets 1", "88 ms". A total's value. */
  readonly result?: string;
  /** Its column in the ledger; by default, each process has its own. Lanes write it after the process's name. */
  readonly column?: string;
  /** With `fromStart`, each name is a lane, which shows the facts with the latest start. */
  readonly episode?: { readonly name: string; readonly startMicros: Micros };
  /** The headline while this fact is highlighted. It must be true of every run that has the fact. */
  readonly sentence?: string;
  /** One of `FACT_SEVERITY`. Without evidence, the view shows the worst fact. */
  readonly severity?: number;
};

/** `trace` has the entries up to `untilMicros` that `isFactEntry` keeps. `parameters` are those at the start. */
type GetFacts = (trace: readonly TraceEntry[], untilMicros: Micros, parameters: Parameters) => ResultFact[];

/** What a world's `outcome.ts` exports as `facts`. The facts of faults are added for every world. */
export type WorldFacts = {
  /** Whether `getFacts` reads this entry. Most of a trace is heartbeats and timers, which no one has to keep. */
  readonly isRelevant: (entry: TraceEntry) => boolean;
  readonly getFacts: GetFacts;
  /** As in the picture: "S1", "client 2". */
  readonly getProcessName: (address: Address) => string;
  /** The kinds of process, in the order of their lanes. By default, the order is alphabetical. */
  readonly processKinds?: readonly string[];
  /** What its users call a job, if not "job". */
  readonly jobNoun?: string;
  /** How long a typical story takes in this world. A time axis starts at this length, and doubles as the run plays. */
  readonly spanMs: number;
  /** The kinds to draw for a run without evidence, in lanes by process and by job. */
  readonly defaultKinds: { readonly process: readonly string[]; readonly job: readonly string[] };
};
