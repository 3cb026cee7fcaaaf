import { isObject } from '#common/utils/values.ts';
import { isString, readStored, tryWriteStored } from './storage.ts';

/** When the user last worked on something, and whatever else *Continue* can't tell from the stored work itself. */
export type Bookmark = {
  readonly savedAtMs: number;
  readonly isFinished?: boolean;
  readonly name?: string;
  readonly href?: string;
  /** For a page that keeps its place in `history.state`. */
  readonly entryState?: object;
};

/** `reading` is the latest story that the user has read, and `story` one that they write. */
export type WorkId = `${'tour' | 'workshop' | 'program' | 'dare' | 'story' | 'lesson'}.${string}` | 'reading' | 'shift';

const getKey = (id: WorkId): string => `lockstep.bookmark.${id}`;

const isBookmark = (value: unknown): value is Bookmark =>
  isObject(value) &&
  typeof value.savedAtMs === 'number' &&
  [value.name, value.href].every((field) => field === undefined || isString(field));

export const readBookmark = (id: WorkId): Bookmark | undefined => readStored(getKey(id), isBookmark);

/** A full storage drops it silently, because nothing typed is at stake. */
export function saveBookmark(id: WorkId, bookmark: Omit<Bookmark, 'savedAtMs'> = {}): void {
  tryWriteStored(getKey(id), { ...bookmark, savedAtMs: Date.now() });
}
