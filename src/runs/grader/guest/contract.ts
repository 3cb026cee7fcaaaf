import type { ProgramEvent } from '#engine/simulation/programs/protocol.ts';

/* The names and types that the guest's files share with each other, and with the host. */

/** The file name of the learner's code in stack traces. */
export const PROGRAM_FILE = 'program.ts';

/** The sandbox's global `(line, value) => value`. */
export const MARK_RETURN = '__markReturn';

/** `logCount` of the step's `callCount` calls are logged lines. `SimulatedProcess.cs` words it in the same way. */
export function describeCallLimit(limit: number, callCount: number, logCount: number): string {
  const advice =
    logCount > 0.9 * callCount ? 'Each logged line counts as a call, so log fewer.' : 'Is an `await` missing?';
  return `This code makes more calls without waiting than the limit of ${limit}. ${advice}`;
}

export const CONSOLE_METHODS = ['log', 'info', 'warn', 'error', 'debug', 'dir', 'table', 'trace'];

/** What the guest knows of a program. */
export type GuestSpec = {
  /** The name of the exported function. */
  readonly entry: string;
  readonly callNames: readonly string[];
  /** The fields of the values that the API documents: `{ job: ['id', 'deliveryCount'] }`. */
  readonly shapes: { readonly [name: string]: readonly string[] };
  /** The fields that the code assigns somewhere, so reading one of them early is no typo. */
  readonly assignedFields: readonly string[];
  /** For a library: the fields that the code's own messages may have. */
  readonly definedFields: readonly string[];
  readonly maxCallsPerStep: number;
  /** The documented limit, which is lower. */
  readonly callLimit: number;
};

export type Fields = { [key: PropertyKey]: unknown };

/** A line of the learner's code, and the line that called the helper function around it. */
export type Place = { readonly line: number; caller?: number };

type Signal = {
  readonly aborted: boolean;
  readonly reason: unknown;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
};

export type Method = (...args: unknown[]) => unknown;

/** What the program's prelude offers a library. */
export type LibraryTools = Pick<GuestSpec, 'shapes' | 'definedFields'> & {
  /** Makes a call that the program can await. */
  call(name: string, args: readonly unknown[], signal?: Signal): Promise<unknown>;
  /** Makes a call that has no result, and returns its id. */
  send(name: string, args: readonly unknown[], place?: Place): number;
  /** Reports a mistake in the code, which ends the grading. */
  refuse(sentence: string): never;
  /** Ends this process, which fails only this run. */
  crash(error: string, line?: number): void;
  warn(sentence: string): void;
  getCurrentLine(): number;
  getCurrentPlace(): Place;
  takeReturnPlace(value: unknown): Place | undefined;
  createStrictPrototype(prefix: string): object;
};

export type HandlerRequest = Extract<ProgramEvent, { kind: 'request' }>;

/** The sandbox's half of an API with handlers and observed state. */
export type GuestLibrary = {
  readonly constants: Fields;
  readonly methods: { readonly [name: string]: Method };
  handle(request: HandlerRequest): void;
  /** Reports the changes of state that no call has reported yet. */
  flush(): void;
  toStrictValue(value: unknown): unknown;
};
