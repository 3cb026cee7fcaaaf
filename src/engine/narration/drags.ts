import { msToMicros } from '../simulation/kernel/time.ts';
import type { KernelEntry, Micros, Parameters, TraceEntry } from '../simulation/kernel/types.ts';
import { SAME_CHANGE_MS } from '../simulation/scenarios/sliders.ts';
import { listLinkedTimes } from './wording.ts';

export const SLIDER_CHANGE_KINDS = ['parameterChanged', 'slowed', 'partitioned', 'healed'] as const;

type Change = KernelEntry<(typeof SLIDER_CHANGE_KINDS)[number]>;

/** `previous` is the slider's last change before the drag. */
type Drag = { readonly startMicros: Micros; readonly changes: Change[]; readonly previous: Change | undefined };

function getSlider(change: Change): string {
  if (change.kind === 'parameterChanged') return change.data.name;
  return change.kind === 'slowed' ? change.address : 'partition';
}

/** A run's drags of sliders. Sentences tell each as one change: to its final value, at the time of its first entry. */
export class Drags {
  private readonly drags: Drag[] = [];

  constructor(
    commanded: readonly Change[],
    private readonly scenario: { readonly speed: number; readonly parameters: Parameters },
  ) {
    const maxGapMicros = Math.round(msToMicros(SAME_CHANGE_MS) * scenario.speed);
    for (const change of commanded.toSorted((a, b) => a.id - b.id)) {
      if (change.kind === 'parameterChanged' && typeof change.data.value !== 'number') continue;
      const drag = this.drags.findLast(({ changes }) => getSlider(changes[0]!) === getSlider(change));
      const previous = drag?.changes.at(-1);
      // A fault and its prompt end have a time each.
      const isEnd = (change.kind === 'healed' || change.kind === 'slowed') && this.getOffset(change) === 0;
      if (drag && previous && !isEnd && change.atMicros - previous.atMicros <= maxGapMicros) drag.changes.push(change);
      else this.drags.push({ startMicros: change.atMicros, changes: [change], previous });
    }
  }

  /**
   * The change to name for a value that a drag passed through: the drag's last, or the one before the drag if the drag
   * undid that. A value far beyond both stands for itself, as does any other entry.
   */
  skipPassingValue<Entry extends TraceEntry>(entry: Entry): Entry {
    const drag = this.drags.find(({ changes }) => changes.slice(0, -1).some(({ id }) => id === entry.id));
    if (drag === undefined) return entry;
    const offset = this.getOffset(entry as TraceEntry as Change);
    const getShare = (end: Change | undefined) => (end && offset !== 0 ? this.getOffset(end) / offset : 0);
    const last = drag.changes.at(-1);
    const end = getShare(last) >= Math.min(1, getShare(drag.previous)) ? last : drag.previous;
    return getShare(end) > 0.5 ? (end as TraceEntry as Entry) : entry;
  }

  /** The first entry of the drag that an entry is part of, or else that entry. */
  getFirst(entry: TraceEntry): TraceEntry {
    return this.drags.find(({ changes }) => changes.some(({ id }) => id === entry.id))?.changes[0] ?? entry;
  }

  /** The start of the drag that changed something at a time, or else that time. */
  getStartMicros(micros: Micros): Micros {
    return this.drags.find(({ changes }) => changes.some(({ atMicros }) => atMicros === micros))?.startMicros ?? micros;
  }

  /** Links each moment of a drag to its start, unless the sentence tells two of them apart. */
  dateByStart(sentence: string): string {
    const times = new Set(listLinkedTimes(sentence));
    if (new Set([...times].map((micros) => this.getStartMicros(micros))).size < times.size) return sentence;
    return sentence.replace(/\{(\d+)\}/g, (_, micros) => `{${this.getStartMicros(Number(micros))}}`);
  }

  /** How far a change leaves its slider from where the run began. */
  private getOffset(change: Change): number {
    if (change.kind === 'slowed') return change.data.factor - 1;
    if (change.kind === 'parameterChanged')
      return Number(change.data.value) - Number(this.scenario.parameters[change.data.name]);
    return change.kind === 'partitioned' ? change.data.sides[0]!.length : 0;
  }
}
