import type { Micros, TraceEntry } from '../simulation/kernel/types.ts';
import { BEFORE_BOOT, type History, type OnEntry } from './history.ts';
import type { Session } from './session.ts';

/** What somebody makes of a stretch of the run while it is told again. */
export type Hearer = { readonly addEntry: OnEntry };

type Stretch<Heard> = {
  readonly heard: Heard;
  /** How far it has been told, and the instant of its last entry. */
  event: number;
  lastMicros: Micros;
};

/** A stretch has so many events. */
const EVENTS_EACH = 1_024;
/** The clock is read after so many. */
const EVENTS_AT_ONCE = 32;

/**
 * The run told again as far as somebody looks: each stretch once, and kept until the run changes. A few milliseconds at a
 * time, so that no frame waits for it.
 */
export class Retelling<Heard extends Hearer> {
  /** Each at its place in the run; where nobody has looked, there is none. */
  private readonly stretches: (Stretch<Heard> | undefined)[] = [];
  private history: History | undefined;
  private forgotten = 0;

  constructor(
    private readonly session: Session,
    private readonly listen: () => Heard,
    private readonly now: () => number = () => performance.now(),
  ) {}

  /** Tells what is missing between two instants, for so long; answers whether that was all. */
  tell(fromMicros: Micros, toMicros: Micros, withinMs: number): boolean {
    const history = this.keepUp();
    const startedMs = this.now();
    const before = history.places().findLast(({ lastEventMicros }) => lastEventMicros < fromMicros);
    for (let place = Math.floor((before?.eventCount ?? 0) / EVENTS_EACH); ; place++) {
      const start = place * EVENTS_EACH;
      const end = start + EVENTS_EACH;
      const stretch = this.stretches[place] ?? { heard: this.listen(), event: start || BEFORE_BOOT, lastMicros: 0 };
      this.stretches[place] = stretch;
      while (stretch.event < end) {
        if (stretch.lastMicros > toMicros || stretch.event >= history.frontier.eventCount) return true;
        const leftMs = withinMs - (this.now() - startedMs);
        if (leftMs <= 0 || !history.comeNear(stretch.event, leftMs)) return false;
        const next = Math.min(end, stretch.event + EVENTS_AT_ONCE);
        stretch.event = history.replay(stretch.event, next, (entry, view) => {
          stretch.lastMicros = entry.atMicros;
          stretch.heard.addEntry(entry, view);
        });
      }
      if (stretch.lastMicros > toMicros) return true;
    }
  }

  /** What was heard so far, in the order of the run. Between two of them something may be missing. */
  heard(): readonly Heard[] {
    this.keepUp();
    return this.stretches.flatMap((stretch) => stretch?.heard ?? []);
  }

  /** Two instants between which entries with these ids lie, as near as is known. */
  stretchWith(ids: readonly number[]): readonly [Micros, Micros] {
    const history = this.keepUp();
    const [first, last] = [Math.min(...ids), Math.max(...ids)];
    const places = history.places();
    const from = places.findLast(({ lastId }) => lastId < first);
    const to = places.find(({ lastId }) => lastId >= last);
    return [from?.lastEventMicros ?? 0, to?.lastEventMicros ?? history.frontierMicros];
  }

  /** Entries as they were, by their ids; each step looks through a few events. */
  *recall(ids: readonly number[]): Generator<void, readonly TraceEntry[]> {
    const found: TraceEntry[] = [];
    for (const id of ids) {
      const history = this.session.history();
      let event = history.places().findLast(({ lastId }) => lastId < id)?.eventCount || BEFORE_BOOT;
      while (event < history.frontier.eventCount && found.at(-1)?.id !== id) {
        event = history.replay(event, event + EVENTS_AT_ONCE, (entry) => {
          if (entry.id === id) found.push(entry);
        });
        yield;
      }
    }
    return found;
  }

  /** Forgets what the run has forgotten. */
  private keepUp(): History {
    const history = this.session.history();
    const lastEvent =
      history === this.history ? Math.min(...history.forgottenAfter.slice(this.forgotten)) : BEFORE_BOOT - 1;
    this.history = history;
    this.forgotten = history.forgottenAfter.length;
    const changed = this.stretches.findIndex((stretch) => stretch !== undefined && stretch.event > lastEvent);
    if (changed >= 0) this.stretches.length = changed;
    return history;
  }
}
