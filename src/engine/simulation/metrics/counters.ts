import { MICROS_PER_SECOND } from '../kernel/time.ts';
import type { EntryKind, EntryOf, Micros, TraceEntry, WorldTypes } from '../kernel/types.ts';
import type { MetricValue } from './metric.ts';
import { count, metricValue } from './values.ts';

/** What an entry adds to a counter: always 1, or an amount that depends on its data. `true` counts as 1. */
type Amount<Data> = 1 | ((data: Data) => number | boolean);

/** A count since the start of the run. With neither `on` nor `from`, its world raises it with `add`. */
type Counter<W extends WorldTypes, Source> = {
  readonly label: string;
  /** The kinds of trace entry that raise it. */
  readonly on?: { readonly [Kind in EntryKind<W>]?: Amount<EntryOf<W, Kind>['data']> };
  /** Reads a count that other state keeps already, such as a job tracker. */
  readonly from?: (source: Source) => number;
};

type Counts<Id extends string> = { readonly [id in Id]: number };

export type Counters<Id extends string, Kind, Source> = {
  readonly zero: Counts<Id>;
  /** The kinds of entry that `step` needs. */
  readonly entryKinds: readonly Kind[];
  add(counts: Counts<Id>, id: Id, amount?: number): Counts<Id>;
  /** Raises the counters that are `on` this entry. */
  step(counts: Counts<Id>, entry: TraceEntry): Counts<Id>;
  /** Updates the counters that are read `from` the source. */
  sync(counts: Counts<Id>, source: Source): Counts<Id>;
  getValues(counts: Counts<Id>): MetricValue<Id>[];
  /** Each count, and its rate over the last `windowMicros`. `before` is undefined if that is the whole run. */
  getValuesWithRates(
    counts: Counts<Id>,
    before: Counts<Id> | undefined,
    windowMicros: Micros,
    rateLabelSuffix?: string,
  ): MetricValue<Id | `${Id}PerSecond`>[];
};

/**
 * Derives the initial state, the subscriptions, the updates and the metric values from one table of counters, keyed by
 * metric id. It is curried so that the caller can name the world while the ids are inferred.
 */
export const defineCounters =
  <W extends WorldTypes, Source = never>() =>
  <Id extends string>(table: { readonly [id in Id]: Counter<W, Source> }): Counters<Id, EntryKind<W>, Source> => {
    const ids = Object.keys(table) as Id[];
    const rates = ids.map((id) => ({ id, rateId: `${id}PerSecond` as const }));
    const byKind = new Map<string, { readonly id: Id; readonly amount: Amount<TraceEntry['data']> }[]>();
    const derived: { readonly id: Id; readonly from: (source: Source) => number }[] = [];
    for (const id of ids) {
      const { on = {}, from } = table[id];
      for (const [kind, amount] of Object.entries<Amount<TraceEntry['data']>>(on))
        byKind.set(kind, [...(byKind.get(kind) ?? []), { id, amount }]);
      if (from !== undefined) derived.push({ id, from });
    }

    function add(counts: Counts<Id>, id: Id, amount = 1): Counts<Id> {
      if (amount === 0) return counts;
      // A spread is slower: see `MutableCopy`.
      const next: { [id in Id]: number } = Object.assign({}, counts);
      next[id] += amount;
      return next;
    }

    return {
      zero: Object.fromEntries(ids.map((id) => [id, 0])) as Counts<Id>,
      entryKinds: [...byKind.keys()] as EntryKind<W>[],
      add,
      step(counts, { kind, data }) {
        const raised = byKind.get(kind);
        if (raised === undefined) return counts;
        let next = counts;
        for (const { id, amount } of raised) next = add(next, id, amount === 1 ? 1 : Number(amount(data)));
        return next;
      },
      sync(counts, source) {
        let next = counts;
        for (const { id, from } of derived) next = add(next, id, from(source) - counts[id]);
        return next;
      },
      getValues: (counts) => ids.map((id) => count(id, table[id].label, counts[id])),
      getValuesWithRates(counts, before, windowMicros, rateLabelSuffix = ' per second') {
        const seconds = windowMicros / MICROS_PER_SECOND;
        const values: MetricValue<Id | `${Id}PerSecond`>[] = [];
        for (const { id, rateId } of rates) {
          const { label } = table[id];
          const rate = seconds > 0 ? (counts[id] - (before?.[id] ?? 0)) / seconds : undefined;
          values.push(count(id, label, counts[id]));
          values.push(metricValue(rateId, label + rateLabelSuffix, 'perSecond', rate, 'sliding'));
        }
        return values;
      },
    };
  };
