/** One attempt as a file tells it, or a job that nobody has tried yet. Times in milliseconds, by the file's own clocks. */
export type FoundAttempt = {
  readonly job: string;
  readonly arrivedMs?: number | undefined;
  readonly startedMs?: number | undefined;
  readonly endedMs?: number | undefined;
  /** It began no earlier, where the file doesn't say when. */
  readonly notBeforeMs?: number | undefined;
  readonly worker?: string | undefined;
  /** Which attempt at the job it was, as the file counts. */
  readonly count?: number | undefined;
  /** Undefined: the file doesn't say. */
  readonly end?: 'done' | 'failed' | undefined;
};
