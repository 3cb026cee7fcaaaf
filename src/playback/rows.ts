import type { TraceEntry } from '../simulation/kernel/types.ts';
import type { SessionActions, Told } from './types.ts';

/** The described trace entries of a run up to its frontier, in order. */
export class Rows {
  private readonly all: Told[] = [];
  /** Index by job, because the stage queries the selected job's rows on every frame. */
  private readonly ofItems = new Map<number | undefined, Told[]>();

  add(row: Told): void {
    const { itemId } = row.sentence;
    const itemRows = this.ofItems.get(itemId) ?? [];
    this.ofItems.set(itemId, itemRows);
    itemRows.push(row);
    this.all.push(row);
  }

  forgetAfter(lastId: number): void {
    while ((this.all.at(-1)?.entry.id ?? 0) > lastId) this.ofItems.get(this.all.pop()!.sentence.itemId)!.pop();
  }

  /** The rows that match the filter, up to the entry `lastId`. */
  tell(
    {
      itemId,
      address,
      untilMicros = Number.POSITIVE_INFINITY,
      last = Number.POSITIVE_INFINITY,
    }: Parameters<SessionActions['tell']>[0],
    lastId: number,
  ): readonly Told[] {
    const rows = itemId === undefined ? this.all : (this.ofItems.get(itemId) ?? []);
    const matches: Told[] = [];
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
