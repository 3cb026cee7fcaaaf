import { median } from '../collections/median.ts';
import type { ParsedAttempt } from '../formats/parsedAttempt.ts';
import { findDurationMs, findSuccess, type TrackedJob } from './jobFates.ts';
import { type ClassRow, countFates } from './logReport.ts';

/** What the jobs of one class have done. */
export class ClassTally {
  /** The jobs that succeeded at once, and that no error line is about. */
  plainCount = 0;
  readonly tracked: TrackedJob[] = [];
  /** When each job succeeded. */
  readonly successTimesMs: number[] = [];
  longestSuccessMs: number | null = null;
  private readonly successDurationsMs: number[] = [];
  private readonly otherDurationsMs: number[] = [];

  constructor(readonly name: string | null) {}

  addAttempts(attempts: readonly ParsedAttempt[]): void {
    const success = findSuccess(attempts);
    if (success !== undefined) this.successTimesMs.push(success.endedMs ?? 0);
    for (const attempt of attempts) {
      const durationMs = findDurationMs(attempt);
      if (durationMs === undefined) continue;
      const isSuccess = attempt === success || attempt.end === 'done';
      (isSuccess ? this.successDurationsMs : this.otherDurationsMs).push(durationMs);
      if (isSuccess) this.longestSuccessMs = Math.max(this.longestSuccessMs ?? 0, Math.round(durationMs));
    }
  }

  /** Of any attempt that ended. */
  get longestMs(): number | null {
    const longestMs = this.otherDurationsMs.reduce((a, b) => Math.max(a, b), this.longestSuccessMs ?? -1);
    return longestMs < 0 ? null : Math.round(longestMs);
  }

  toRow(): ClassRow {
    const fates = countFates(this.tracked);
    const durationsMs = this.successDurationsMs.length > 0 ? this.successDurationsMs : this.otherDurationsMs;
    return {
      name: this.name,
      jobCount: this.plainCount + this.tracked.length,
      fates: { ...fates, done: fates.done + this.plainCount },
      typicalMs: durationsMs.length === 0 ? null : Math.round(median(durationsMs)),
      longestMs: this.longestMs,
    };
  }
}
