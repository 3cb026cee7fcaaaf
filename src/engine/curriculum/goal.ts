import type { JsonObject } from '../simulation/scenarios/json.ts';
import type { RunCondition, Scenario } from '../simulation/scenarios/types.ts';

/** The words of a tuned goal's line about a failed attempt: "Every 3 s, 5 failures  ✕ 9 lost  ✓ 0.6 s wait". */
type AttemptText = {
  /** Takes the controls' values, in the order of `actions`. */
  readonly formatValues: (...values: number[]) => string;
  /** For each figure of `when`. `absent` is for a run in which it has no value: "no leader". */
  readonly figures: {
    readonly [figure: string]: { readonly format: (value: number) => string; readonly absent?: string };
  };
};

/** The fields that identify a command: `{ do: 'crash' }`, or `{ do: 'set', parameter: 'processingMs' }`. */
type CommandPattern = { readonly do: string } & JsonObject;

type Bounds = { readonly min?: number; readonly max?: number };

/** One way to miss a goal. It applies while all its conditions hold, in a run that won't win without another press. */
export type MissReason = {
  readonly id: string;
  /** The learner's latest command. */
  readonly latest?: CommandPattern;
  /** How many commands the learner has issued, or how many that match `of`. */
  readonly presses?: Bounds & { readonly of?: CommandPattern };
  readonly setting?: Bounds & { readonly parameter: string };
  readonly when?: readonly RunCondition[];
  /** The simulated time that the picture needs to show the miss, from the latest command or else from 0. */
  readonly afterMs?: number;
  /** No further press can win, so the attempt ends. The conditions alone must rule out a win. */
  readonly isFinal?: true;
  /** One cause, in plain text. */
  readonly say: string;
};

/** The reason for an attempt without a press by `atMs`. */
export const whenIdle = (atMs: number, say: string): MissReason => ({
  id: 'idle',
  presses: { max: 0 },
  afterMs: atMs,
  say,
});

/** The learner causes the fault that the preset's script would. The goal replaces the bet. */
export type Goal = {
  /** An instruction: "Get two leaders at the same time." */
  readonly say: string;
  /** Differences from the preset, in the scenario format. They remove the scripted fault, and name the controls: `actions`. */
  readonly start: JsonObject;
  /**
   * What those actions add to the script. The preset's verdict must be true of every run that meets the goal with
   * these. A run with other changes doesn't count.
   */
  readonly commands: readonly CommandPattern[];
  /** By action: the values that its control offers, as a row of buttons. Every slider of a goal needs them. */
  readonly values?: { readonly [action: string]: readonly number[] };
  /** Names the row of the goal's buttons, which then show their short labels: "Stand for election", S2 to S5. */
  readonly buttonsLabel?: string;
  /** The controls set parameters before the run, and are locked during it. `when` is judged only at the run's end. */
  readonly isTuned?: true;
  /** How a tuned goal words its failed attempts. Required with `isTuned`. */
  readonly attemptText?: AttemptText;
  /** After each press, the run plays for this long, and then stands still. */
  readonly playsForMs?: number;
  /** The goal is met when all of these hold at once. */
  readonly when: readonly RunCondition[];
  /** The first that applies is shown, so the more specific ones come first. */
  readonly missReasons: readonly MissReason[];
  /** Heads the Result view of every failed attempt, and gives no cause: "No job was lost." Plain text. */
  readonly missTitle: string;
  readonly hint: string;
  /** For the facilitator: what to press, and when. */
  readonly solution: string;
};

/** Removes what a preset says about its own script. */
export const WITHOUT_QUESTION = {
  question: null,
  answers: null,
  shownWhen: null,
  offers: null,
  expects: null,
  stops: null,
  watch: null,
} as const;

/** The run in which a goal is tried, as input for scenario validation. */
export const getGoalInput = ({ preset = '' }: Scenario, { say, start }: Goal): JsonObject => ({
  format: 1,
  preset,
  // The preset's title may give the solution away.
  title: say,
  ...WITHOUT_QUESTION,
  ...start,
});
