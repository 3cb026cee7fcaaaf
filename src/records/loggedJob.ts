import type { FoundAttempt } from './foundAttempt.ts';

type Begun = { readonly atMs: number; readonly worker: string | undefined };

/** What is known of a job on the way through the log. */
export class LoggedJob {
  /** Since when no attempt can have begun unseen. */
  private seenMs: number | undefined;
  private open: readonly Begun[] = [];
  private isTried = false;
  isDone = false;

  private arrivedMs: number | undefined;

  constructor(
    private readonly job: string,
    private readonly attempts: FoundAttempt[],
  ) {}

  get hasArrived(): boolean {
    return this.arrivedMs !== undefined;
  }

  /** Some queues don't say that an attempt failed, only that its job waits again. */
  comeBack(atMs: number): void {
    for (const { worker } of this.open) this.end(atMs, worker, 'failed', () => undefined);
  }

  arrive(atMs: number): void {
    this.arrivedMs ??= atMs;
  }

  see(atMs: number): void {
    this.seenMs = atMs;
  }

  /** A worker that starts a job again has lost its last attempt. At the same moment it is another worker, whose line came too early. */
  start(begun: Begun): void {
    const lost = this.open.find(({ worker, atMs }) => worker === begun.worker && atMs < begun.atMs);
    if (lost) this.close(lost, {});
    this.open = [...this.open, begun];
  }

  end(endedMs: number, worker: string | undefined, end: 'done' | 'failed', lastedMs: () => number | undefined): void {
    const begun = this.open.findLast((one) => (one.worker ?? worker) === (worker ?? one.worker));
    const worked = begun ? undefined : lastedMs();
    const startedMs = worked === undefined ? begun?.atMs : endedMs - worked;
    this.close(begun, { startedMs, endedMs, worker: worker ?? begun?.worker, end });
    this.isDone ||= end === 'done';
  }

  /** The log is over, or the job is. */
  leave(): void {
    for (const begun of this.open) this.close(begun, {});
    if (!this.isTried) this.close(undefined, {});
  }

  private close(begun: Begun | undefined, known: Partial<FoundAttempt>): void {
    const { job, arrivedMs, seenMs: notBeforeMs } = this;
    this.attempts.push({ job, arrivedMs, startedMs: begun?.atMs, notBeforeMs, worker: begun?.worker, ...known });
    this.open = this.open.filter((one) => one !== begun);
    this.isTried = true;
  }
}
