import { isObject } from '#common/utils/values.ts';
import { isOwnLessonKey } from '../lessonPosition.ts';
import { isString, listStoredKeys, readStored, writeStored } from '../storage.ts';
import { findTextKey, getCodeKey, getLessonTextKey, LESSON_PREFIX, RULE_PREFIX } from '../texts/textKeys.ts';
import type { SavedText } from '../texts/types.ts';

/*
 * Up to 1.11.0, a rule's code was stored among its results, with one backup, and the user's own lessons were in the list
 * of opened ones. They move at their next save, so that reading them never needs free space.
 */

const LESSONS_KEY = 'lockstep.lessons';

type KeyedText = readonly [textKey: string, text: SavedText];

const isDefined = (value: unknown): value is unknown => value !== undefined;
const isRuleKey = (key: string): boolean => key.startsWith(RULE_PREFIX) && findTextKey(key) === undefined;

function findOwnLesson(item: unknown): KeyedText | undefined {
  if (!isObject(item) || !isString(item.key) || !isOwnLessonKey(item.key)) return undefined;
  return [getLessonTextKey(item.key), { code: JSON.stringify(item.lesson), versions: [] }];
}

function findRule(key: string, { code, before }: { readonly [field: string]: unknown }): KeyedText | undefined {
  const versions = isString(before) ? [{ code: before, savedAtMs: 0, keptFrom: 'backup' as const }] : [];
  return isString(code) || versions.length > 0
    ? [key, { code: isString(code) ? code : undefined, versions }]
    : undefined;
}

/** The texts within a stored value. */
function listLegacyTexts(key: string, value: unknown): readonly KeyedText[] {
  if (key === LESSONS_KEY && Array.isArray(value)) return value.map(findOwnLesson).filter((text) => text !== undefined);
  const rule = isRuleKey(key) && isObject(value) ? findRule(key, value) : undefined;
  return rule ? [rule] : [];
}

/** The value without its texts, or without only the one that `textKey` names. */
export function withoutLegacyTexts(key: string, value: unknown, textKey?: string): unknown {
  if (key === LESSONS_KEY && Array.isArray(value))
    return value.filter((item) => {
      const [ownKey] = findOwnLesson(item) ?? [];
      return ownKey === undefined || (textKey !== undefined && ownKey !== textKey);
    });
  if (!isRuleKey(key) || !isObject(value)) return value;
  const { code: _code, before: _before, ...results } = value;
  return results;
}

type Entry = readonly [key: string, value: unknown];

/** Gives each text within an entry of a work file up to version 3 its own entries. The caller validates them. */
export function migrateWorkEntry(key: string, value: unknown): readonly Entry[] {
  const rest: Entry = [key, withoutLegacyTexts(key, value)];
  if (!isRuleKey(key) || !isObject(value))
    return [...listLegacyTexts(key, value).map(([textKey, { code }]): Entry => [getCodeKey(textKey), code]), rest];
  const texts: Entry[] = [];
  if (value.code !== undefined) texts.push([getCodeKey(key), value.code]);
  if (value.before !== undefined) texts.push([`${key}.versions`, [{ code: value.before, savedAtMs: 0 }]]);
  return [...texts, rest];
}

const getHolderKey = (textKey: string): string => (textKey.startsWith(LESSON_PREFIX) ? LESSONS_KEY : textKey);

const textsByValue = new WeakMap<object, readonly KeyedText[]>();

function readTexts(key: string): readonly KeyedText[] {
  const value = readStored(key, isDefined);
  if (typeof value !== 'object' || value === null) return [];
  const texts = textsByValue.get(value) ?? listLegacyTexts(key, value);
  textsByValue.set(value, texts);
  return texts;
}

export const readLegacyText = (textKey: string): SavedText | undefined =>
  readTexts(getHolderKey(textKey)).find(([key]) => key === textKey)?.[1];

export const listLegacyTextKeys = (): readonly string[] =>
  [LESSONS_KEY, ...listStoredKeys(RULE_PREFIX).filter(isRuleKey)].flatMap(readTexts).map(([key]) => key);

/** The writes that move all texts to their own keys. `work` holds the stored values in today's shape. */
export function listMigrationWrites(work: ReadonlyMap<string, unknown>): readonly Entry[] {
  const keys = listLegacyTextKeys().flatMap((key) => [`${key}.versions`, `${key}.code`, getHolderKey(key)]);
  return [...work].filter(([key]) => keys.includes(key));
}

export function removeLegacyText(textKey: string): void {
  if (readLegacyText(textKey) === undefined) return;
  const key = getHolderKey(textKey);
  writeStored(key, withoutLegacyTexts(key, readStored(key, isDefined), textKey));
}
