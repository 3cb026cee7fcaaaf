import { areConnected } from '../simulation/kernel/network.ts';
import { microsToMs } from '../simulation/kernel/time.ts';
import { isKind } from '../simulation/kernel/trace.ts';
import type { Address, Rule, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import { advanceTimeline, NO_FAULTS } from '../simulation/metrics/faultTimeline.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import type { ScenarioOf, World } from '../simulation/scenarios/types.ts';
import { EntryIndex } from './entryIndex.ts';
import { getNetworkRules } from './timelineQueries.ts';

/** Entry kinds such as messages and timers, which are not narrated themselves but cause entries that are. */
const TRIGGERS: ReadonlySet<string> = new Set([
  ...['messageSent', 'messageDelivered', 'messageDuplicated', 'stateEntered', 'diskSynced', 'diskSyncHeard'],
  ...['timerFired', 'commanded', 'parameterHeard', 'notified'],
]);
const MAX_RECENT_TRIGGERS = 32;

/** A position to which `RunEvents` can rewind. */
export type EventsBookmark<W extends WorldTypes = WorldTypes> = Pick<
  RunEvents<W>,
  'nowMs' | 'parameters' | 'timeline'
> & {
  readonly lastId: number;
  readonly recentTriggers: readonly TraceEntry<W>[];
};

/** The run so far, indexed by entry kind. It holds nothing later than `nowMs`. */
export class RunEvents<W extends WorldTypes = WorldTypes> extends EntryIndex<W> {
  nowMs = 0;
  parameters: W['params'];
  timeline = NO_FAULTS;
  private lastId = 0;
  private recentTriggers: TraceEntry<W>[] = [];
  private readonly triggerByEntryId = new Map<number, TraceEntry<W>>();

  constructor(
    readonly scenario: ScenarioOf<W>,
    readonly world: World,
  ) {
    super();
    this.parameters = scenario.parameters;
  }

  /** Adds the next trace entry. */
  addEntry(entry: TraceEntry<W>): void {
    this.nowMs = getEntryMs(entry);
    this.lastId = entry.id;
    if (isKind(entry, 'parameterChanged'))
      this.parameters = { ...this.parameters, [entry.data.name]: entry.data.value };
    this.timeline = advanceTimeline(this.timeline, entry);
    if (TRIGGERS.has(entry.kind)) {
      this.recentTriggers.push(entry);
      if (this.recentTriggers.length > MAX_RECENT_TRIGGERS) this.recentTriggers.shift();
      return;
    }
    const trigger = this.recentTriggers.findLast(({ id }) => id === entry.causeId);
    if (trigger !== undefined) this.triggerByEntryId.set(entry.id, trigger);
    this.add(entry);
  }

  bookmark(): EventsBookmark<W> {
    const { nowMs, parameters, timeline, lastId } = this;
    return { nowMs, parameters, timeline, lastId, recentTriggers: [...this.recentTriggers] };
  }

  /** Removes the entries that were added since the bookmark, and returns the indexed ones. */
  rewind(bookmark: EventsBookmark<W>): readonly TraceEntry[] {
    this.nowMs = bookmark.nowMs;
    this.parameters = bookmark.parameters;
    this.timeline = bookmark.timeline;
    this.lastId = bookmark.lastId;
    this.recentTriggers = [...bookmark.recentTriggers];
    const removed = this.truncateAfter(bookmark.lastId);
    for (const { id } of removed) this.triggerByEntryId.delete(id);
    return removed;
  }

  /** The message or timer that caused this entry. */
  trigger({ id }: TraceEntry): TraceEntry<W> | undefined {
    return this.triggerByEntryId.get(id);
  }

  get rules(): readonly Rule[] {
    return getNetworkRules(this.timeline);
  }

  /** The sides of the current partition, if any. */
  partition(): readonly (readonly Address[])[] | undefined {
    return this.rules.findLast((rule) => rule.kind === 'partition')?.sides;
  }

  /** Whether messages can pass in both directions. */
  isConnected(a: Address, b: Address): boolean {
    return areConnected(this.rules, a, b);
  }

  /** Whether the fault that an entry began still holds. */
  isFaultActive({ id }: TraceEntry): boolean {
    return this.timeline.active.some(({ start }) => start.id === id);
  }

  readonly name = (address: unknown): string => withDisplayNames(this.world, String(address));
}

export const getEntryMs = ({ atMicros }: TraceEntry): number => microsToMs(atMicros);
