/** An attempt of a random history. Times are Unix milliseconds, and an attempt lasts at least two seconds. */
export type WrittenAttempt = {
  /** The job's number, from 1, and its UUID. */
  readonly job: number;
  readonly jobId: string;
  /** A UUID of this attempt alone. */
  readonly attemptId: string;
  /** From 1. */
  readonly attemptNumber: number;
  /** From 1. A worker runs one attempt at a time. */
  readonly worker: number;
  readonly arrivedMs: number;
  readonly startMs: number;
  readonly endMs: number;
  /** Undefined if the attempt is done. */
  readonly error: string | undefined;
};

/** The harness puts prefixes before `text`, and drops the lines after the time at which it cuts the log. */
export type WrittenLine = { readonly atMs: number; readonly text: string };

/** Writes attempts as one version of a system does. The flags say what its log can't show. */
export type LogWriter = {
  readonly name: string;
  /** The name of the `LogSystem` that must be chosen. */
  readonly system: string;
  write(attempt: WrittenAttempt): readonly WrittenLine[];
  /** 1,000 if its times are whole seconds. */
  readonly precisionMs?: number;
  /** Its lines need a prefix with a time. */
  readonly lacksTimes?: boolean;
  /** Each attempt is read as a job of its own. */
  readonly lacksJobIds?: boolean;
  /** A failure has only an end, and a running attempt isn't seen. */
  readonly lacksStarts?: boolean;
  readonly lacksErrors?: boolean;
  /** It logs only a job's last failure, so an attempt without an end has failed once its worker starts another. */
  readonly mayFailSilently?: boolean;
};

export const toIso = (ms: number): string => new Date(ms).toISOString();
