import { isJsonObject } from '../json.ts';
import { needsFormat5, needsFormat6 } from './blobFormat.ts';

/** Raise it for a new kind of entry or a new program, which an older page would call damage. Keep reading the old ones. */
export const WORK_VERSION = 6;

/** The kinds that came after version 1. A file gets the lowest version that fits, so that older pages open it if they can. */
const FIRST_VERSIONS: { readonly [kind: string]: number } = {
  tests: 2,
  tours: 3,
  ruleCode: 4,
  ruleVersions: 4,
  guessVersions: 4,
  lessonCode: 4,
  lessonVersions: 4,
  storyCode: 4,
  storyVersions: 4,
  seen: 5,
  missed: 5,
  shifts: 6,
};

export function getFirstVersion({ kind, value }: { readonly kind: string; readonly value: unknown }): number {
  const lessons =
    kind === 'lessons' && Array.isArray(value) ? value.map(({ lesson }) => lesson).filter(isJsonObject) : [];
  if (lessons.some(needsFormat6)) return 6;
  if (lessons.some(needsFormat5)) return 5;
  return lessons.some(({ format }) => format === 2) ? 4 : (FIRST_VERSIONS[kind] ?? 1);
}
