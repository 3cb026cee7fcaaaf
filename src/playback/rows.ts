import type { TraceEntry } from '../simulation/kernel/types.ts';
import type { SessionActions, Told } from './types.ts';

/** What is told of a run up to its frontier, in order. */
export class Rows {
  private readonly all: Told[] = [];
  /** The rows of each job: while one is selected, the stage asks for them in every frame. */
  private readonly ofItems = new Map<number | undefined, Told[]>();

  add(row: Told): void {
    const { itemId } = row.sentence;
    const ofItem = this.ofItems.get(itemId) ?? [];
    this.ofItems.set(itemId, ofItem);
    ofItem.push(row);
    this.all.push(row);
  }

  forgetAfter(lastId: number): void {
    while ((this.all.at(-1)?.entry.id ?? 0) > lastId) this.ofItems.get(this.all.pop()!.sentence.itemId)!.pop();
  }

  /** The rows that somebody wants, and none after an entry. */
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
    const wanted: Told[] = [];
    for (let place = rows.length - 1; place >= 0 && wanted.length < last; place--) {
      const { entry } = rows[place]!;
      if (entry.id > lastId || entry.atMicros > untilMicros) continue;
      if (address === undefined || entry.address === address || targetOf(entry) === address) wanted.push(rows[place]!);
    }
    return wanted.reverse();
  }
}

/** The processes that a command names, so that the story of a worker includes its crash. */
function targetOf(entry: TraceEntry): unknown {
  const command = entry.data.command;
  return typeof command === 'object' && command !== null && 'target' in command ? command.target : undefined;
}
