import { type CustomLesson, checkLesson } from '../simulation/scenarios/customLesson.ts';
import { readStored, writeStored } from './storage.ts';

/** A lesson that somebody here wrote or opened. */
export type KeptLesson = { readonly key: string; readonly lesson: CustomLesson };

const KEY = 'lockstep.lessons';
const FROM_LINKS_MOST = 20;

const areKept = (value: unknown): value is readonly KeptLesson[] =>
  Array.isArray(value) && value.every((one) => typeof one?.key === 'string');

const NONE: readonly KeptLesson[] = [];
const good = new WeakMap<object, readonly KeptLesson[]>();

/** As it is stored: another version may have written what this one can't read. */
const stored = (): readonly KeptLesson[] => readStored(KEY, areKept) ?? NONE;

/** The latest first. The same list as long as nothing changes. */
export function readLessons(): readonly KeptLesson[] {
  const all = stored();
  const known = good.get(all) ?? all.filter(({ lesson }) => checkLesson(lesson).ok);
  good.set(all, known);
  return known;
}

/** Somebody else's lesson, under the checksum of its link. */
export const keyOfLink = (query: URLSearchParams): string => `link-${query.get('d')?.split('.')[1]}`;
/** One of the site's own: it comes again each time, and so brings what its author has changed. */
export const keyOfSite = (name: string): string => `link-site-${name}`;
/** One that a wall leads. */
const FROM_WALL = 'link-wall-';
export const keyOfWall = (id: string): string => `${FROM_WALL}${id}`;
export const isFromWall = (key: string): boolean => key.startsWith(FROM_WALL);
export const isFromLink = ({ key }: KeptLesson): boolean => key.startsWith('link-');

/** Keeps a lesson under its key, in this browser. Of those from links the oldest leave; one's own stay. */
export function keepLesson(one: KeptLesson): boolean {
  const all = [one, ...stored().filter(({ key }) => key !== one.key)];
  const latest = all.filter(isFromLink).slice(0, FROM_LINKS_MOST);
  return writeStored(
    KEY,
    all.filter((kept) => !isFromLink(kept) || latest.includes(kept)),
  );
}

export function forgetLesson(gone: string): void {
  writeStored(
    KEY,
    stored().filter(({ key }) => key !== gone),
  );
}

export const newKey = (): string => `${Date.now().toString(36)}-${Math.floor(Math.random() * 1e9).toString(36)}`;
