import { isKernelEntry } from '#engine/simulation/kernel/trace.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { EventLogRow, SessionActions } from './types.ts';

/**
 * The described trace entries of a run up to its frontier, in order. The log is not a fold, because storing its rows in
 * every keyframe would exhaust the memory budget.
 */
export class EventLog {
  private allRows: EventLogRow[] = [];
  /** Index by job, because the stage queries the selected job's rows on every frame. */
  private readonly rowsByItem = new Map<number | undefined, EventLogRow[]>();

  /** What jobs' traces are read from, without a replay: the described entries, all facts, and some messages. */
  entries: TraceEntry[] = [];
  /** Whether it has forgotten older entries. */
  isPruned = false;

  constructor(
    private readonly tracedMessages: NonNullable<World['tracedMessages']> = {},
    private readonly maxEntries = Number.POSITIVE_INFINITY,
  ) {}

  add(entry: TraceEntry, sentence: EventLogRow['sentence'] | undefined): void {
    if (this.entries.length >= this.maxEntries) this.prune();
    if (sentence !== undefined || this.isTraced(entry)) this.entries.push(entry);
    if (sentence !== undefined) this.addRow({ entry, sentence });
  }

  /** Of the older half, keeps only what happened to the whole system, and no more of that than a quarter of the limit. */
  private prune(): void {
    const recent = this.entries.slice(this.entries.length >> 1);
    const isRecent = ({ entry }: EventLogRow) => entry.id >= recent[0]!.id;
    const kept = this.allRows
      .filter((row) => !isRecent(row) && row.sentence.itemId === undefined && row.sentence.level !== 'detail')
      .slice(-Math.ceil(this.maxEntries / 4));
    const rows = [...kept, ...this.allRows.filter(isRecent)];
    this.entries = [...kept.map(({ entry }) => entry), ...recent];
    this.allRows = [];
    this.rowsByItem.clear();
    for (const row of rows) this.addRow(row);
    this.isPruned = true;
  }

  private addRow(row: EventLogRow): void {
    const { itemId } = row.sentence;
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
