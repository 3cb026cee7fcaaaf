import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { RESULTS } from '../protocol/addresses.ts';
import type { AnyEntry, Kind } from '../types.ts';

/**
 * Compares the album with what the clients were told. The album's own count won't do: it recognises a repeated result
 * only while retries are switched on, although earlier attempts can finish long after that.
 */
export type AlbumStats = {
  /** The jobs whose result has arrived at some time. */
  readonly done: PersistentMap<number, true>;
  /** The jobs that the album has now. It has no disk, so a crash empties it. */
  readonly stored: PersistentMap<number, true>;
  /** Each further result of a job that was done. */
  readonly duplicates: ChunkedVector<{ readonly itemId: number; readonly entryId: number }>;
  /** The jobs of which an attempt has timed out, until one is done in time. */
  readonly timedOut: PersistentMap<number, true>;
  /** Stored after a timeout, and not done in time. */
  readonly late: PersistentMap<number, true>;
  /** Stored before any timeout, but the client has had no reply that says so. */
  readonly unanswered: PersistentMap<number, true>;
  /** Done in time, but not stored. */
  readonly missing: PersistentMap<number, true>;
};

export const EMPTY_ALBUM_STATS: AlbumStats = {
  done: emptyMap(),
  stored: emptyMap(),
  duplicates: emptyVector(),
  timedOut: emptyMap(),
  late: emptyMap(),
  unanswered: emptyMap(),
  missing: emptyMap(),
};

export const ALBUM_KINDS: readonly Kind[] = [
  'effectApplied',
  'clientAnswered',
  'clientGaveUp',
  'retryPlanned',
  'crashed',
];

export function updateAlbumStats(album: AlbumStats, { id, kind, address, data }: AnyEntry): AlbumStats {
  switch (kind) {
    case 'effectApplied':
      return store(countResult(album, data.itemId, id), data.itemId);
    case 'clientAnswered':
      return data.isDone ? confirm(album, data.itemId) : album;
    case 'clientGaveUp':
      return timeOut(album, data.itemId);
    case 'retryPlanned':
      return data.after === 'clientGaveUp' ? timeOut(album, data.itemId) : album;
    case 'crashed':
      return address === RESULTS ? erase(album) : album;
    default:
      return album;
  }
}

const timeOut = (album: AlbumStats, itemId: number): AlbumStats => ({
  ...album,
  timedOut: album.timedOut.set(itemId, true),
});

function countResult(album: AlbumStats, itemId: number, entryId: number): AlbumStats {
  if (album.done.has(itemId)) return { ...album, duplicates: album.duplicates.append({ itemId, entryId }) };
  return { ...album, done: album.done.set(itemId, true) };
}

function store(album: AlbumStats, itemId: number): AlbumStats {
  if (album.stored.has(itemId)) return album;
  const stored = album.stored.set(itemId, true);
  if (album.missing.has(itemId)) return { ...album, stored, missing: album.missing.delete(itemId) };
  if (album.timedOut.has(itemId)) return { ...album, stored, late: album.late.set(itemId, true) };
  return { ...album, stored, unanswered: album.unanswered.set(itemId, true) };
}

const confirm = (album: AlbumStats, itemId: number): AlbumStats => ({
  ...album,
  timedOut: album.timedOut.delete(itemId),
  late: album.late.delete(itemId),
  unanswered: album.unanswered.delete(itemId),
  missing: album.stored.has(itemId) ? album.missing : album.missing.set(itemId, true),
});

function erase(album: AlbumStats): AlbumStats {
  const inTime = [...album.stored.keys()].filter((itemId) => !album.late.has(itemId) && !album.unanswered.has(itemId));
  const missing = inTime.reduce((jobs, itemId) => jobs.set(itemId, true), album.missing);
  return { ...album, stored: emptyMap(), late: emptyMap(), unanswered: emptyMap(), missing };
}
