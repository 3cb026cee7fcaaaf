import type { ChunkedVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { EntryKind, EntryOf, TraceEntry, WorldTypes } from '#engine/simulation/kernel/types.ts';
import type { PlaygroundMoment } from './playgroundMoment.ts';

/* A leftover is a case of harm after a change, to work that was already under way at the change. */

/** A run since a change. */
type Continuation<W extends WorldTypes> = PlaygroundMoment<W> & { readonly entries: readonly TraceEntry<W>[] };

export type LeftoverCounter<W extends WorldTypes = WorldTypes> = {
  /** The kinds of entry that it reads. */
  readonly entryKinds: readonly string[];
  /** `rise` is the positive number of all cases since the change. */
  count(run: Continuation<W>, rise: number): number;
};

/** Lists jobs or requests by some key, oldest first. */
export type WorkSelector<W extends WorldTypes> = {
  readonly entryKinds: readonly string[];
  list(run: Continuation<W>): readonly unknown[];
};

/** `toKeys` returns an empty list to skip an entry. */
export const fromEntries =
  <W extends WorldTypes>() =>
  <Kind extends EntryKind<W>>(
    entryKinds: readonly Kind[],
    toKeys: (entry: EntryOf<W, Kind>) => unknown,
  ): WorkSelector<W> => ({
    entryKinds,
    list: ({ entries }) =>
      entries.flatMap((entry) => (entryKinds.includes(entry.kind as Kind) ? toKeys(entry as EntryOf<W, Kind>) : [])),
  });

const select = fromEntries();

export const jobsOf = (...entryKinds: string[]) => select(entryKinds, ({ data }) => data.itemId);

export const CREATED_JOBS = jobsOf('itemCreated');

export const DUPLICATED_JOBS = select(['effectApplied'], ({ data }) => (Number(data.times) > 1 ? data.itemId : []));

/** No entry of the trace records a loss, so the world's tracker names the jobs. */
export const lostJobsOf = <W extends WorldTypes>(
  getLosses: (moment: PlaygroundMoment<W>) => ChunkedVector<{ readonly itemId: number } | { readonly jobId: number }>,
): WorkSelector<W> => ({
  entryKinds: [],
  list: (run) =>
    getLosses(run)
      .toArray()
      .map((loss) => ('itemId' in loss ? loss.itemId : loss.jobId)),
});

/** For attempts that carry no number. A job with more results than attempts since the change had one before it. */
export const firstAttemptsOf = <W extends WorldTypes>(attempts: WorkSelector<W>): WorkSelector<W> => ({
  entryKinds: [...attempts.entryKinds, 'itemCreated', 'effectApplied'],
  list(run) {
    const counts = new Map<unknown, number>();
    for (const id of attempts.list(run)) counts.set(id, (counts.get(id) ?? 0) + 1);
    for (const { kind, data } of run.entries as readonly TraceEntry[])
      if (kind === 'effectApplied' && Number(data.times) > (counts.get(data.itemId) ?? 0)) counts.delete(data.itemId);
    return [...counts.keys(), ...CREATED_JOBS.list(run)];
  },
});

/** Counts the harmed work that was not started since the change. */
export const leftoversOf = <W extends WorldTypes>(
  harmed: WorkSelector<W>,
  started: WorkSelector<W>,
): LeftoverCounter<W> => ({
  entryKinds: [...harmed.entryKinds, ...started.entryKinds],
  count(run, rise) {
    const keys = new Set(started.list(run));
    return harmed
      .list(run)
      .slice(-rise)
      .filter((key) => !keys.has(key)).length;
  },
});
