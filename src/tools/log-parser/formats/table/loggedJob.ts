import type { NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import type { Disposal } from '../../values/disposal.ts';
import { getRoundedSpan, type ParsedAttempt } from '../parsedAttempt.ts';

type OpenAttempt = {
  readonly atMs: number;
  readonly worker: string | undefined;
  /** An earlier attempt is known to be still running. */
  readonly isOverlapping: boolean;
};

/** Bounds the work for each event. No job runs on this many workers at once. */
const MAX_OPEN_ATTEMPTS = 100;

/** Tracks one job while the log's events are processed, and emits its attempts. */
export class LoggedJob {
  /** The time of the job's latest event: a lower bound for an unlogged start. */
  private seenMs: number | undefined;
  private open: readonly OpenAttempt[] = [];
  private hasAttempts = false;
  private isWaiting = false;
  /** The index in `attempts` of the attempt that ended last, if it failed. */
  private failedIndex: number | undefined;
  private hasLoggedStart = false;
  isDone = false;
  jobType: string | undefined;
  /** The line of its latest event. */
  line: number | undefined;
  /** What the queue did with it after its latest failure. */
  disposal: Disposal | undefined;
  private lastIndex = 0;

  private arrivedMs: number | undefined;
  private requeuedMs: number | undefined;

  constructor(
    private readonly job: string,
    private readonly attempts: ParsedAttempt[],
  ) {}

  get hasArrived(): boolean {
    return this.arrivedMs !== undefined;
  }

  get isRunning(): boolean {
    return this.open.length > 0;
  }

  /** Whether the attempt that the log started last has failed. */
  get hasEndedInFailure(): boolean {
    return this.hasLoggedStart && !this.isRunning && this.failedIndex !== undefined;
  }

  /** Records what follows the attempt that ended last, if it failed. */
  setNextRetry(nextRetry: NextRetry): void {
    const index = this.failedIndex;
    if (index !== undefined) this.attempts[index] = { ...this.attempts[index]!, nextRetry };
  }

  /** Fails the open attempts. Some queues log only that the job is waiting again, not that it failed. */
  requeue(atMs: number): void {
    for (const { worker } of this.open) this.end(atMs, worker, 'failed', () => undefined);
  }

  arrive(atMs: number): void {
    this.arrivedMs ??= atMs;
    const isFirstSinceAttempt = this.hasAttempts && !this.isRunning && !this.isWaiting;
    if (isFirstSinceAttempt) this.requeuedMs = atMs;
    this.isWaiting = true;
    this.disposal = undefined;
  }

  discard(atMs: number): void {
    if (this.isDone) return;
    if (!this.hasAttempts && !this.isRunning) this.arrivedMs ??= atMs;
    this.setNextRetry('ruledOut');
    this.disposal = 'discarded';
  }

  markSeen(atMs: number): void {
    this.seenMs = atMs;
  }

  /**
   * If the same worker starts the job again, its previous attempt was lost. A start at the same instant is another
   * worker's, logged early.
   */
  start(attempt: OpenAttempt): void {
    const lost = this.open.find(({ worker, atMs }) => worker === attempt.worker && atMs < attempt.atMs);
    if (lost && !attempt.isOverlapping) this.close(lost, {});
    if (this.open.length === MAX_OPEN_ATTEMPTS) this.close(this.open[0], {});
    this.open = [...this.open, attempt];
    this.disposal = undefined;
  }

  end(
    endedMs: number,
    worker: string | undefined,
    end: 'done' | 'failed',
    lastedMs: () => number | undefined,
    error?: string,
  ): void {
    const own = this.open.filter((candidate) => (candidate.worker ?? worker) === (worker ?? candidate.worker));
    const attempt = own.at(-1)?.isOverlapping ? own[0] : own.at(-1);
    const worked = attempt ? undefined : lastedMs();
    const startedMs = worked === undefined ? attempt?.atMs : endedMs - worked;
    const span = attempt && getRoundedSpan(attempt.atMs, endedMs);
    this.close(attempt, { startedMs, endedMs, span, worker, end, error });
    this.isDone ||= end === 'done';
  }

  /** Closes the open attempts when the log or the job ends. */
  finish(): void {
    for (const attempt of this.open) this.close(attempt, {});
    if (!this.hasAttempts) this.close(undefined, {});
    const { disposal, lastIndex } = this;
    if (disposal !== undefined) this.attempts[lastIndex] = { ...this.attempts[lastIndex]!, disposal };
  }

  private close(
    attempt: OpenAttempt | undefined,
    known: Pick<ParsedAttempt, 'startedMs' | 'endedMs' | 'span' | 'worker' | 'end' | 'error'>,
  ): void {
    const { job, arrivedMs, requeuedMs, seenMs: notBeforeMs } = this;
    this.failedIndex = known.end === 'failed' ? this.attempts.length : undefined;
    this.hasLoggedStart = attempt !== undefined;
    this.lastIndex = this.attempts.length;
    this.attempts.push({
      ...(known.end === 'failed' && { line: this.line }),
      job,
      jobType: this.jobType,
      arrivedMs,
      requeuedMs,
      notBeforeMs,
      startedMs: known.startedMs ?? attempt?.atMs,
      endedMs: known.endedMs,
      span: known.span,
      worker: known.worker ?? attempt?.worker,
      end: known.end,
      error: known.error,
    });
    this.open = this.open.filter((candidate) => candidate !== attempt);
    this.hasAttempts = true;
    this.isWaiting = false;
  }
}
