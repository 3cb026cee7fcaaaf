import { addOneYear, DAY_MS } from '../../values/dates.ts';
import type { Timestamp } from './timestamps.ts';
import type { JobEvent } from './types.ts';

/** Lines may be this much out of order, as when daylight saving time ends, without a new day having begun. */
const MAX_STEP_BACK_MS = 3_900_000;
/** A source that first speaks this soon after the previous line has joined a running log. */
const MAX_JOIN_GAP_MS = 600_000;
const HALF_YEAR_MS = 183 * DAY_MS;

export const shiftToNearestDay = (ms: number, otherMs: number): number =>
  ms + Math.round((otherMs - ms) / DAY_MS) * DAY_MS;

/**
 * Gives a day to times without a date, and a year to those without one.
 * Each source has its own day, as containers may be printed one after another.
 */
export class DayResolver {
  private readonly latestBySource = new Map<string | undefined, number>();
  private firstMs: number | undefined;
  private previousMs = 0;

  /** `sample` is the time of any job's line. */
  constructor(private readonly sample: Timestamp | undefined) {}

  /** Call it for the lines in order, oldest first. */
  resolve({ ms, hasDate, hasYear }: Timestamp, source: string | undefined): number {
    const atMs = hasYear ? ms : hasDate ? this.addYear(ms) : this.addDay(ms, this.latestBySource.get(source));
    this.latestBySource.set(source, atMs);
    this.firstMs ??= atMs;
    this.previousMs = atMs;
    return atMs;
  }

  /** Like `resolve`, for a time that may not be the line's own, and so must not move the source's day. */
  estimate({ ms, hasDate, hasYear }: Timestamp, source: string | undefined): number {
    // The application may write dates although the worker doesn't, or the reverse.
    if (hasDate && this.sample?.hasDate !== false) return hasYear ? ms : this.addYear(ms);
    return shiftToNearestDay(ms, this.latestBySource.get(source) ?? this.sample?.ms ?? ms);
  }

  /** The time of the source's latest line that had one. */
  getLatestMs(source: string | undefined): number | undefined {
    return this.latestBySource.get(source);
  }

  /** A date long before the log's first is in the next year. */
  private addYear(ms: number): number {
    return ms > (this.firstMs ?? ms) - HALF_YEAR_MS ? ms : addOneYear(ms);
  }

  private addDay(ms: number, latestMs: number | undefined): number {
    if (latestMs !== undefined) return ms + Math.ceil((latestMs - MAX_STEP_BACK_MS - ms) / DAY_MS) * DAY_MS;
    if (this.firstMs === undefined) return ms;
    const joinedMs = shiftToNearestDay(ms, this.previousMs);
    return Math.abs(joinedMs - this.previousMs) <= MAX_JOIN_GAP_MS ? joinedMs : shiftToNearestDay(ms, this.firstMs);
  }
}

/** Tells whether a log lists the newest line first, by the direction of most steps in time and from a start to its end. */
export class DirectionDetector {
  private readonly latestBySource = new Map<string | undefined, number>();
  /** Whether each job's first line is a start. Undefined once the job has counted. */
  private readonly opensWithStart = new Map<string, boolean | undefined>();
  private balance = 0;

  addEvent({ type, jobId }: JobEvent): void {
    if (jobId === undefined || type === 'arrived') return;
    const isStart = type === 'started';
    if (!this.opensWithStart.has(jobId)) this.opensWithStart.set(jobId, isStart);
    if (this.opensWithStart.get(jobId) !== !isStart) return;
    this.opensWithStart.set(jobId, undefined);
    this.balance += isStart ? -1 : 1;
  }

  add({ ms, hasDate }: Timestamp, source: string | undefined): void {
    const latestMs = this.latestBySource.get(source) ?? ms;
    this.balance += Math.sign((hasDate ? ms : shiftToNearestDay(ms, latestMs)) - latestMs);
    this.latestBySource.set(source, ms);
  }

  get isNewestFirst(): boolean {
    return this.balance < 0;
  }
}
