import { isKernelEntry } from '#engine/simulation/kernel/trace.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { EventLogRow, SessionActions } from './types.ts';

/**
 * The described trace entries of a run up to its frontier, in order. The log is not a fold, because storing its rows in
 * every keyframe would exhaust the memory budget.
 */
export class EventLog {
  private readonly allRows: EventLogRow[] = [];
  /** Index by job, because the stage queries the selected job's rows on every frame. */
  private readonly rowsByItem = new Map<number | undefined, EventLogRow[]>();

  /** What jobs' traces are read from, without a replay: the described entries, all facts, and some messages. */
  readonly entries: TraceEntry[] = [];

  constructor(private readonly tracedMessages: NonNullable<World['tracedMessages']> = {}) {}

  add(entry: TraceEntry, sentence: EventLogRow['sentence'] | undefined): void {
    if (sentence !== undefined || this.isTraced(entry)) this.entries.push(entry);
    if (sentence === undefined) return;
    const row = { entry, sentence };
    const { itemId } = sentence;
    const itemRows = this.rowsByItem.get(itemId) ?? [];
    this.rowsByItem.set(itemId, itemRows);
    itemRows.push(row);
    this.allRows.push(row);
  }

  private isTraced(entry: TraceEntry): boolean {
    if (!isKernelEntry(entry)) return true;
    const { kind, data } = entry;
    if (kind === 'messageSent' || kind === 'messageDelivered') return this.tracedMessages[data.message.kind] === kind;
    return kind === 'messageDropped' || kind === 'started';
  }

  truncateAfter(lastId: number): void {
    while ((this.entries.at(-1)?.id ?? 0) > lastId) this.entries.pop();
    while ((this.allRows.at(-1)?.entry.id ?? 0) > lastId)
      this.rowsByItem.get(this.allRows.pop()!.sentence.itemId)!.pop();
  }

  /** The rows that match the filter, up to the entry `lastId`. */
  query(
    {
      itemId,
      address,
      untilMicros = Number.POSITIVE_INFINITY,
      last = Number.POSITIVE_INFINITY,
    }: Parameters<SessionActions['queryEventLog']>[0],
    lastId: number,
  ): readonly EventLogRow[] {
    const rows = itemId === undefined ? this.allRows : (this.rowsByItem.get(itemId) ?? []);
    const matches: EventLogRow[] = [];
    for (let index = rows.length - 1; index >= 0 && matches.length < last; index--) {
      const { entry } = rows[index]!;
      if (entry.id > lastId || entry.atMicros > untilMicros) continue;
      if (address === undefined || entry.address === address || getCommandTarget(entry) === address)
        matches.push(rows[index]!);
    }
    return matches.reverse();
  }
}

/** The target of a command entry, so that a worker's log includes its crash. */
function getCommandTarget(entry: TraceEntry): unknown {
  const command = entry.data.command;
  return typeof command === 'object' && command !== null && 'target' in command ? command.target : undefined;
}
