import { formatMs } from '#common/format/duration.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { ResultFact } from './fact.ts';

type Period = {
  readonly fromMicros: Micros;
  /** Undefined while the period lasts. */
  readonly toMicros?: Micros | undefined;
};

/** "2.94 s", or "549 ms so far" for a period that hasn't ended by `untilMicros`. */
export function formatLength({ fromMicros, toMicros }: Period, untilMicros: Micros): string {
  const length = formatMs(((toMicros ?? untilMicros) - fromMicros) / 1_000);
  return toMicros === undefined ? `${length} so far` : length;
}

/** Gets the length as text, so that no fact can state that of an open period as final. */
type Describe = (length: string) => Omit<ResultFact, 'fromMicros' | 'toMicros'>;

/** Collects periods that one entry begins and a later one ends. Those still open last until the playhead. */
export class Periods {
  readonly #closed: ResultFact[] = [];
  readonly #open = new Map<string, { readonly fromMicros: Micros; readonly describe: Describe }>();

  /** Ends the open period with this key, if any. */
  begin(key: string, fromMicros: Micros, describe: Describe): void {
    this.end(key, fromMicros);
    this.#open.set(key, { fromMicros, describe });
  }

  isOpen(key: string): boolean {
    return this.#open.has(key);
  }

  end(key: string, atMicros: Micros): void {
    const open = this.#open.get(key);
    if (open === undefined) return;
    const period = { fromMicros: open.fromMicros, toMicros: atMicros };
    this.#closed.push({ ...open.describe(formatLength(period, atMicros)), ...period });
    this.#open.delete(key);
  }

  /** Ends work that didn't succeed, so that it isn't drawn like finished work. `outcome` follows its label: "killed". */
  fail(key: string, atMicros: Micros, outcome: string): void {
    if (!this.isOpen(key)) return;
    this.end(key, atMicros);
    const { shape: _, ...fact } = this.#closed.pop()!;
    this.#closed.push({
      ...fact,
      label: `${fact.label} ${outcome}`,
      shortLabel: fact.shortLabel ?? outcome,
      tone: 'failed',
    });
  }

  getFacts(untilMicros: Micros): ResultFact[] {
    const open = [...this.#open.values()].map(({ fromMicros, describe }) => ({
      ...describe(formatLength({ fromMicros }, untilMicros)),
      fromMicros,
      toMicros: untilMicros,
    }));
    return [...this.#closed, ...open];
  }
}
