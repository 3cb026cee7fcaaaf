import { sumBy } from '#common/utils/math.ts';
import { capitalize, escapeRegExp } from '#common/utils/text.ts';
import type { Address, EntryKind, TraceEntry, WorldTypes, WorldView } from '../simulation/kernel/types.ts';
import type { Band } from '../simulation/metrics/metric.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import type { ScenarioOf, World } from '../simulation/scenarios/types.ts';
import { EntryIndex } from './entryIndex.ts';
import { type EventsBookmark, RunEvents } from './runEvents.ts';
import { formatProcesses } from './wording.ts';

class JobEntries<W extends WorldTypes> extends EntryIndex<W> {
  override add(entry: TraceEntry): void {
    super.add(entry);
  }

  override truncateAfter(lastId: number): readonly TraceEntry[] {
    return super.truncateAfter(lastId);
  }
}

/** What a caption rule can read: the trace so far, and the current state of the processes. */
export class CaptionContext<W extends WorldTypes = WorldTypes> extends RunEvents<W> {
  /** The timeline's bands, to the end of the recording. */
  bands: readonly Band[] = [];
  private readonly entriesByJob = new Map<unknown, JobEntries<W>>();

  constructor(
    scenario: ScenarioOf<W>,
    world: World,
    readonly view: WorldView<W>,
  ) {
    super(scenario, world);
  }

  override addEntry(entry: TraceEntry<W>): void {
    super.addEntry(entry);
    const { itemId } = (entry as TraceEntry).data;
    if (itemId === undefined) return;
    if (!this.entriesByJob.has(itemId)) this.entriesByJob.set(itemId, new JobEntries());
    this.entriesByJob.get(itemId)!.add(entry);
  }

  override rewind(bookmark: EventsBookmark<W>): readonly TraceEntry[] {
    const removed = super.rewind(bookmark);
    for (const itemId of new Set(removed.map(({ data }) => data.itemId)))
      this.entriesByJob.get(itemId)?.truncateAfter(bookmark.lastId);
    return removed;
  }

  /** One job's entries. Searching the whole trace for each job would take quadratic time. */
  ofJob(itemId: number): EntryIndex<W> {
    return this.entriesByJob.get(itemId) ?? new EntryIndex();
  }

  readonly isUp = (address: Address): boolean => this.view.process(address)?.status === 'up';

  /** "Servers 1 and 2", to start a sentence. */
  subject(addresses: Address | readonly Address[]): string {
    return capitalize(formatProcesses([addresses].flat(), this.name));
  }

  /** An entry's position among those of its kind, starting at 1. */
  ordinal(entry: TraceEntry<W>): number {
    return this.all(entry.kind).findLastIndex(({ id }) => id === entry.id) + 1;
  }

  /** Returns a predicate that is true until another entry of these kinds is added. */
  untilNext(...kinds: readonly EntryKind<W>[]): () => boolean {
    const count = () => sumBy(kinds, (kind) => this.all(kind).length);
    const initial = count();
    return () => count() === initial;
  }

  /** Whether the scenario's question names this entry's job or process: "job 4", "server 5". */
  isNamedInQuestion({ address, data }: TraceEntry): boolean {
    const { question = '', watch = '' } = this.scenario;
    if (question === '' && watch === '') return false;
    const job = data.itemId ?? data.jobId;
    const names = [withDisplayNames({ processes: this.world.processes }, address), this.name(address)].map(
      escapeRegExp,
    );
    return new RegExp(`\\b(${names.join('|')}|(job|photo|record) ${job})\\b`, 'i').test(`${question} ${watch}`);
  }
}

export const getAddresses = (entries: readonly TraceEntry[]): Address[] => [
  ...new Set(entries.map(({ address }) => address)),
];

/** Chooses the verb form that agrees with a list of subjects. */
export const agree = (subjects: readonly unknown[], singular: string, plural: string): string =>
  subjects.length === 1 ? singular : plural;
