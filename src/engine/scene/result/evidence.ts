/**
 * Which facts of a run the Result view draws, and in which form. It names no process, job or moment, so it also fits a
 * learner's own run.
 */
export type Evidence<Id extends string = string> = {
  /** The kinds of fact to draw. */
  readonly kinds: readonly string[];
  /** Facts of this kind are highlighted, and their sentence stands above the drawing. */
  readonly point?: string;
  /** For a verdict without such a fact, as after a missed goal: further kinds to draw. The last of them stays in view. */
  readonly fallbackKinds?: readonly string[];
  /** Stands above the drawing at the verdict, unless a highlighted fact has a sentence. Plain text. */
  readonly title: string;
  /** A preset to draw above the run, on the same axes. */
  readonly before?: Id;
} & (
  | {
      readonly form: 'lanes';
      readonly rows: 'process' | 'job';
      /** Only the job of the highlighted fact. */
      readonly oneJob?: true;
      /** Each row counts the time from its own start. */
      readonly fromStart?: true;
      /** Only this much time before the playhead. */
      readonly lastMs?: number;
    }
  | { readonly form: 'ledger'; readonly oneJob?: true }
  | {
      readonly form: 'chart';
      /** What the vertical axis measures: "Calls". */
      readonly quantity: string;
      /** Facts without a `value` are counted in steps of this length, and stacked in the order of `kinds`. */
      readonly stepMs: number;
    }
);
