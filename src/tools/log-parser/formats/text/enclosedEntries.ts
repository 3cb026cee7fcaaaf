import type { LogEntry } from '../logEntry.ts';
import type { JobEvent } from './types.ts';

/** What a thread has logged since its latest start or end. */
type Stretch = {
  readonly start?: JobEvent;
  /** Another job had started and not ended, so several workers may write to this source. */
  readonly isShared?: boolean;
  readonly entries: LogEntry[];
};

const isSameJob = (start: JobEvent, end: JobEvent): boolean =>
  start.jobId === undefined ? start.jobType === end.jobType : start.jobId === end.jobId;

/** Finds the entries between a job's start and its end on its thread, by the order of the lines alone. */
export class EnclosedEntries {
  private readonly byThread = new Map<string, Stretch>();
  /** For each delivery of a job that hasn't ended, the number of entries before it. A retry may be fetched early. */
  private readonly fetched = new Map<string | undefined, number[]>();
  /** By source, the fetched jobs that may be running. A retry that waits for its delay isn't among them. */
  private readonly active = new Map<string | undefined, Set<string | undefined>>();
  private readonly delayedIds = new Set<string | undefined>();
  /** The entries that were logged while their source had only one such job. */
  private readonly solitary = new Set<LogEntry>();
  private readonly ranks = new Map<LogEntry, number>();

  /** With `isSingleThreaded`, each source is one thread. */
  constructor(private readonly isSingleThreaded: boolean) {}

  addEntry(entry: LogEntry, source: string | undefined, thread: string | undefined): void {
    const key = this.getKey(source, thread);
    if (key === undefined) return;
    this.ranks.set(entry, this.ranks.size);
    if ((this.active.get(source)?.size ?? 0) <= 1) this.solitary.add(entry);
    if (this.byThread.get(key)?.entries.push(entry) === undefined) this.byThread.set(key, { entries: [entry] });
  }

  /** Returns the entries of the attempt that this event ends, if it has any. */
  addEvent(event: JobEvent, source: string | undefined, atMs: number | undefined): readonly LogEntry[] | undefined {
    const { type, jobId, durationMs = Number.POSITIVE_INFINITY } = event;
    this.trackActive(event, source);
    if (event.isDelivery) this.fetched.set(jobId, [...(this.fetched.get(jobId)?.slice(-1) ?? []), this.ranks.size]);
    if (type === 'arrived' || type === 'details') return undefined;
    const [fetchedRank = Number.POSITIVE_INFINITY, ...laterRanks] = this.fetched.get(jobId) ?? [];
    if (type === 'failed' && laterRanks.length > 0) this.fetched.set(jobId, laterRanks);
    else if (type !== 'started') this.fetched.delete(jobId);
    const ownThread = event.thread ?? event.worker;
    const key = this.getKey(source, ownThread ?? event.sharedThread);
    if (key === undefined) return undefined;
    const { start, isShared, entries } = this.byThread.get(key) ?? { entries: [] };
    const overlaps = this.isSingleThreaded && start !== undefined && !isSameJob(start, event);
    this.byThread.set(key, { entries: [], ...(type === 'started' && { start: event, isShared: overlaps }) });
    if (type === 'started' || entries.length === 0 || isShared) return undefined;
    if (start !== undefined) return isSameJob(start, event) ? entries : undefined;
    // Without a start line, the job began after it was fetched, and no earlier than its duration allows.
    const isInTime = (entry: LogEntry) => atMs! - entry.atMs! <= durationMs + 1_000;
    const isOwn = (entry: LogEntry) => ownThread !== undefined || this.solitary.has(entry);
    return entries.filter((entry) => this.ranks.get(entry)! >= fetchedRank && isInTime(entry) && isOwn(entry));
  }

  private trackActive({ type, jobId, isDelivery, retryInMs, disposal }: JobEvent, source: string | undefined): void {
    if (retryInMs !== undefined) this.delayedIds.add(jobId);
    if (type === 'done' || type === 'failed' || disposal !== undefined) this.active.get(source)?.delete(jobId);
    else if (isDelivery && !this.delayedIds.delete(jobId))
      this.active.set(source, (this.active.get(source) ?? new Set<string | undefined>()).add(jobId));
  }

  private getKey(source: string | undefined, thread: string | undefined): string | undefined {
    if (this.isSingleThreaded) return source ?? '';
    return thread === undefined ? undefined : `${source}\0${thread}`;
  }
}
