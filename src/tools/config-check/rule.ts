import { formatDuration, formatExactMs } from '#common/format/duration.ts';
import type { FixCode } from '#engine/recipes/fixCode.ts';
import type { SettingValue } from '#engine/vendors/row.ts';
import type { Facts, FieldValue, StackKeys } from './reader/types.ts';
import type { Replay } from './replay.ts';
import type { Budget, FailureRef } from './types.ts';

export type Settings = { readonly [name: string]: SettingValue };

export type JobTimes = {
  readonly usualMs: number;
  /** The usual time, unless a longer one is known. */
  readonly longestMs: number;
};

/** A subject as a rule sees it. */
export type Config<S extends Settings> = {
  /** By the field's id. Reading an unknown value skips the rule, and reading an assumed one qualifies its result. */
  readonly values: S;
  /** The known values, for what doesn't decide the result. */
  readonly known: Partial<S>;
  readonly facts: Facts;
  readonly jobs: JobTimes | undefined;
};

/** What replays and fixes are built from. An unknown value is the default here, and a missing job time a short one. */
export type Setup<S extends Settings> = S & JobTimes;

/** A method, so that a stack's candidates are assignable to those of any settings. */
type NoteWriter<S extends Settings> = { write(fixed: Setup<S>): string };

/** New values for some fields. Those that stay the same are dropped. */
export type Candidate<S extends Settings> = {
  readonly changes: Partial<S>;
  /** Computes the changes again, if a time limit or another subject changes the settings that they depend on. */
  follow?(fitted: Setup<S>): Partial<S>;
  /** The trade-off. If it quotes a new value it is a function, because a shared setting may get another value. */
  readonly note: string | NoteWriter<S>['write'];
  readonly code?: FixCode | undefined;
};

/** One kind of finding. */
export type ConfigProblem<S extends Settings> = {
  readonly id: string;
  readonly title: string;
  readonly failure?: FailureRef;
  /** A fix is replayed with the workload that made `original` fail. */
  createReplay?(setup: Setup<S>, original: Setup<S>, facts: Facts): Replay;
  getCandidates?(setup: Setup<S>, known: Partial<S>, facts: Facts): readonly Candidate<S>[];
};

export type Outcome<S extends Settings> = { readonly budget?: Budget } & (
  | { readonly margin: string }
  | { readonly problem: ConfigProblem<S>; readonly threshold: string; readonly explanation: string }
);

export type ConfigRule<S extends Settings> = {
  /** Names the rule if it has to be skipped. A rule without one is about validity, and is skipped silently. */
  readonly title?: string;
  /** Undefined if it has nothing to say. */
  judge(config: Config<S>): Outcome<S> | undefined;
};

/** Everything that the check knows of a stack. */
export type StackCheck<S extends Settings = Settings> = StackKeys & {
  readonly title: string;
  /** Which files to give. */
  readonly about: string;
  /** Settings that the stack has no key for. */
  readonly constants?: Partial<S>;
  /** The fields that no rule reads. */
  readonly replayOnly: readonly string[];
  readonly rules: readonly ConfigRule<S>[];
  /** No rule depends on the jobs. */
  readonly ignoresJobs?: true;
  /** The changes with which the jobs fit every time limit. */
  fitTimeLimits?(setup: Setup<S>, known: Partial<S>, facts: Facts): Partial<S>;
  /** The sentence that follows a result which rests on these assumed values. */
  describeAssumptions(assumed: readonly FieldValue[]): string;
  /** Advice that is no finding. */
  getNotes?(known: Partial<S>, facts: Facts): readonly string[];
  getNotChecked(jobs: JobTimes | undefined): readonly string[];
};

export const AT_ANY_JOB_TIME = 'Breaks at any job time.';

/** A rule that needs no job time and has no replay: the software refuses to start, or can never work. */
export const validityRule = <S extends Settings>(
  explanation: string,
  fails: (config: Config<NoInfer<S>>) => boolean | undefined,
  problem: Partial<ConfigProblem<NoInfer<S>>> = {},
): ConfigRule<S> => ({
  judge: (config) =>
    fails(config)
      ? {
          problem: { id: 'vendor-rejects', title: 'These settings are rejected', ...problem },
          threshold: AT_ANY_JOB_TIME,
          explanation,
        }
      : undefined,
});

/** Settings and their sums are exact, so that a limit and what exceeds it never read the same. Only a fraction is rounded. */
export const time = (ms: number): string => (Number.isInteger(ms) ? formatExactMs(ms) : formatDuration(ms * 1_000));

/** Most vendors take whole seconds. */
export const ceilToSeconds = (ms: number): number => Math.ceil(ms / 1_000) * 1_000;

export const when = (condition: boolean, sentence: string): readonly string[] => (condition ? [sentence] : []);
