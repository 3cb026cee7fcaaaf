import type { Address, Json, ProcessView, TraceEntry } from '../kernel/types.ts';

/*
 * The protocol between a run and a learner's program, in any language. The run sends one input. The program runs until
 * all its tasks wait, and answers with one output. A run's outputs are its tape. They are stored like a rule's decisions
 * (`Scenario.rule`), so a run with a tape replays without any code.
 */

type CallError = { readonly name: string; readonly message: string };

export type CallOutcome = { readonly value?: Json; readonly error?: CallError };

/** A process that crashes is told nothing, so no `finally` runs. Its next `start` replaces it. */
export type ProgramEvent =
  /** `constants` are passed to the program beside its clients. */
  | { readonly kind: 'start'; readonly constants: { readonly [name: string]: Json } }
  | ({ readonly kind: 'resume'; readonly id: number } & CallOutcome)
  /** Runs a handler that the program has registered with its library. */
  | { readonly kind: 'request'; readonly id: number; readonly name: string; readonly args: readonly Json[] };

export type ProgramInput = ProgramEvent & {
  readonly process: Address;
  /** Seeds the program's random numbers. Each process start gets a new seed. */
  readonly seed: number;
  /** The process's wall clock, which may be wrong. */
  readonly nowMs: number;
  /** Its monotonic clock. */
  readonly elapsedMs: number;
};

/**
 * Calls are numbered from 1 after each start, in the order in which they are made. Every program has `sleep(ms)`, and two
 * calls that are never resumed: `log(text)`, and `cancel(id)` for a sleep. `line` is 0 if it is unknown.
 */
type ProgramCall = {
  readonly name: string;
  readonly args: readonly Json[];
  readonly line: number;
  /** The line that called the helper function around `line`. Only a program with a library reports it. */
  readonly caller?: number;
};

/** The program has returned, or has not caught `error`. */
export type ProgramExit = { readonly error?: string; readonly line?: number };

export type ProgramOutput = { readonly calls: readonly ProgramCall[]; readonly exit?: ProgramExit };

/** Something that is probably a mistake, but doesn't stop the run. */
export type ProgramWarning = { readonly sentence: string } & Pick<ProgramCall, 'line' | 'caller'>;

/** Runs all processes of one run. */
export type ProgramHost = {
  step(input: ProgramInput): ProgramOutput;
  /** Gets each entry of the run's trace as it is written. */
  onEntry?(entry: TraceEntry): void;
  listWarnings(): readonly ProgramWarning[];
  close(): void;
};

/** How the evidence words a call, in place of its name, arguments and value. */
export type Notice = { readonly title: string; readonly result?: string };

/** `subject` is what the call is about, such as "job 7". The evidence of a failed check is selected by it. */
export type PendingCall = ProgramCall & { readonly id: number; readonly subject?: string | undefined };

export type ProgramFact =
  | ({ readonly kind: 'programCalled'; readonly notice?: Notice } & PendingCall)
  | ({ readonly kind: 'programResumed' } & PendingCall & CallOutcome)
  | ({ readonly kind: 'programExited' } & ProgramExit);

/** A misuse of the API. It ends the run, because the program's own `catch` would hide it. */
export class ProgramError extends Error {
  constructor(
    sentence: string,
    readonly line?: number,
  ) {
    super(sentence);
  }
}

/** The program has reached one of our limits on its work, which a long run can do without a mistake. An endless loop is not one. */
export class LimitError extends ProgramError {}

/** How long the platform takes to restart a program that has ended. */
export const RESTART_MICROS = 5_000_000;

/** The calls that a process waits for. Undefined if it is down, or runs no learner's program. */
export const getPendingCalls = (process: ProcessView | undefined): readonly PendingCall[] | undefined =>
  (process?.data as { readonly program?: { readonly pending: readonly PendingCall[] } } | undefined)?.program?.pending;

const RULE_PREFIX = 'build.';

/** The `rule.name` of a program's runs. */
export const toProgramRule = (programId: string): string => RULE_PREFIX + programId;

/** No sentence that assumes a built-in process may be shown about such a run. */
export const isProgramRun = ({ rule }: { readonly rule?: { readonly name: string } }): boolean =>
  findProgramId(rule?.name) !== undefined;

export const findProgramId = (rule: string | undefined): string | undefined =>
  rule?.startsWith(RULE_PREFIX) ? rule.slice(RULE_PREFIX.length) : undefined;
