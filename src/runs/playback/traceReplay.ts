import type { Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { BEFORE_BOOT, type History, type OnEntry } from './history.ts';
import type { Session } from './session.ts';

/** Collects the replayed entries of one segment of the run. */
export type EntryCollector = { readonly addEntry: OnEntry };

type Segment<Collector> = {
  readonly collector: Collector;
  /** The last replayed event, and the time of the last entry. */
  event: number;
  lastMicros: Micros;
};

const EVENTS_PER_SEGMENT = 1_024;
/** The time budget is checked after each batch. */
const EVENTS_PER_BATCH = 32;

/**
 * Replays the trace on demand, in segments that are cached until the run changes. Works a few milliseconds at a time,
 * so that it never blocks a frame.
 */
export class TraceReplay<Collector extends EntryCollector> {
  /** Sparse array, indexed by position in the run. Segments that were never requested are missing. */
  private readonly segments: (Segment<Collector> | undefined)[] = [];
  private history: History | undefined;
  private seenTruncations = 0;

  constructor(
    private readonly session: Session,
    private readonly createCollector: () => Collector,
    private readonly now: () => number = () => performance.now(),
  ) {}

  /** Replays the missing segments between two times, within a time budget. Returns whether it finished. */
  replayRange(fromMicros: Micros, toMicros: Micros, withinMs: number): boolean {
    const history = this.syncWithHistory();
    const startedMs = this.now();
    const before = history.keyframePositions().findLast(({ lastEventMicros }) => lastEventMicros < fromMicros);
    for (let index = Math.floor((before?.eventCount ?? 0) / EVENTS_PER_SEGMENT); ; index++) {
      const start = index * EVENTS_PER_SEGMENT;
      const end = start + EVENTS_PER_SEGMENT;
      const segment = this.segments[index] ?? {
        collector: this.createCollector(),
        event: start || BEFORE_BOOT,
        lastMicros: 0,
      };
      this.segments[index] = segment;
      while (segment.event < end) {
        if (segment.lastMicros > toMicros || segment.event >= history.frontier.eventCount) return true;
        const remainingMs = withinMs - (this.now() - startedMs);
        if (remainingMs <= 0 || !history.seekReplayer(segment.event, remainingMs)) return false;
        const next = Math.min(end, segment.event + EVENTS_PER_BATCH);
        segment.event = history.replay(segment.event, next, (entry, view) => {
          segment.lastMicros = entry.atMicros;
          segment.collector.addEntry(entry, view);
        });
      }
      if (segment.lastMicros > toMicros) return true;
    }
  }

  /** The collectors of all cached segments, in run order. There may be gaps between them. */
  collectors(): readonly Collector[] {
    this.syncWithHistory();
    return this.segments.flatMap((segment) => segment?.collector ?? []);
  }

  /** The narrowest time range, by keyframes, that contains the entries with these ids. */
  getTimeRange(ids: readonly number[]): readonly [Micros, Micros] {
    const history = this.syncWithHistory();
    const [first, last] = [Math.min(...ids), Math.max(...ids)];
    const positions = history.keyframePositions();
    const from = positions.findLast(({ lastId }) => lastId < first);
    const to = positions.find(({ lastId }) => lastId >= last);
    return [from?.lastEventMicros ?? 0, to?.lastEventMicros ?? history.frontierMicros];
  }

  /** Finds trace entries by id. Each step of the generator replays a few events. */
  *findEntries(ids: readonly number[]): Generator<void, readonly TraceEntry[]> {
    const found: TraceEntry[] = [];
    for (const id of ids) {
      const history = this.session.history();
      let event = history.keyframePositions().findLast(({ lastId }) => lastId < id)?.eventCount || BEFORE_BOOT;
      while (event < history.frontier.eventCount && found.at(-1)?.id !== id) {
        event = history.replay(event, event + EVENTS_PER_BATCH, (entry) => {
          if (entry.id === id) found.push(entry);
        });
        yield;
      }
    }
    return found;
  }

  /** Drops the cached segments that a branch or a new history has invalidated. */
  private syncWithHistory(): History {
    const history = this.session.history();
    const lastEvent =
      history === this.history ? Math.min(...history.truncations.slice(this.seenTruncations)) : BEFORE_BOOT - 1;
    this.history = history;
    this.seenTruncations = history.truncations.length;
    const changed = this.segments.findIndex((segment) => segment !== undefined && segment.event > lastEvent);
    if (changed >= 0) this.segments.length = changed;
    return history;
  }
}
