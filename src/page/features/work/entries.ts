import * as v from 'valibot';
import { isObject, tryParseJson } from '#common/utils/values.ts';
import { stageIds } from '#engine/curriculum/lesson.ts';
import { checkLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { plainCopy } from '#engine/simulation/scenarios/plainCopy.ts';
import { programList } from '#worlds/registry/workshops/programList.prepared.ts';
import { MAX_OWN_TESTS, MAX_TEST_SENTENCE_LENGTH } from '../../state/ownTests.ts';
import { parseStory } from '../../state/savedStories.ts';
import { getCodeKey } from '../../state/texts/textKeys.ts';
import type { SavedText } from '../../state/texts/types.ts';

/*
 * The allow-list of what a work file holds. An *entry* is a storage key with its value. `v.object` drops every field
 * that it doesn't name, so nothing else leaves or enters the browser, even inside an allowed entry.
 */

const text = v.string();
const optionalText = v.optional(text);
const index = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const stage = v.picklist(stageIds);
const id = v.pipe(text, v.regex(/^[\w.-]+$/));
/** A route of this site. That excludes other sites, scripts, and the fragments with a room's keys. */
const link = v.pipe(text, v.regex(/^#\//));
/** `v.object` alone accepts a list too. */
const record = v.custom<{ readonly [key: string]: unknown }>(isObject);
const run = v.object({ key: text, title: text, link, savedAtMs: index });

const versionList = (code: v.GenericSchema<string>) => v.array(v.object({ code, savedAtMs: index }));
const lessonText = v.pipe(
  text,
  v.check((json) => checkLesson(tryParseJson(json)).ok),
);
const storyText = v.pipe(
  text,
  v.check((json) => parseStory(json) !== undefined),
);

const PROGRAM = `build\\.(?:${programList.map((program) => program.id).join('|')})`;
const VERSIONS = 'a list of versions, each with code and savedAtMs';
const ID = '[\\w.-]+';

const define = <Schema extends v.GenericSchema>(key: string, expected: string, schema: Schema) => ({
  pattern: new RegExp(`^lockstep\\.${key}$`),
  expected,
  schema,
});

/** In the order of merging: a text comes before its versions. */
export const ENTRY_KINDS = {
  code: define(`${PROGRAM}\\.code`, 'a program’s code', text),
  versions: define(`${PROGRAM}\\.versions`, VERSIONS, versionList(text)),
  file: define(
    `${PROGRAM}\\.file`,
    'a file with program, name, language and results',
    v.object({
      program: id,
      name: text,
      language: v.picklist(['csharp', 'typescript']),
      code: optionalText,
      results: v.record(id, v.union([v.literal('passed'), index])),
      failures: v.optional(v.record(id, text)),
      mistake: v.optional(v.object({ line: v.optional(index), sentence: text })),
    }),
  ),
  passed: define(`${PROGRAM}\\.passed`, 'a list of levels', v.array(id)),
  revealed: define(`${PROGRAM}\\.revealed`, 'a list of levels', v.array(id)),
  level: define(`${PROGRAM}\\.level`, 'a level', id),
  faults: define(`${PROGRAM}\\.faults\\.${ID}`, 'a link that starts with #/', link),
  // Only its program can validate a plan, which `storedWork.ts` asks it to do.
  tests: define(
    `${PROGRAM}\\.tests`,
    `a list of at most ${MAX_OWN_TESTS} tests, each with plan and sentence`,
    v.pipe(
      v.array(
        v.object({
          plan: v.custom<object>((value) => isObject(value) && plainCopy(value, 'the plan').ok),
          sentence: v.pipe(text, v.maxLength(MAX_TEST_SENTENCE_LENGTH)),
        }),
      ),
      v.maxLength(MAX_OWN_TESTS),
    ),
  ),
  ruleCode: define(`rule\\.${ID}\\.code`, 'a rule’s code', text),
  ruleVersions: define(`rule\\.${ID}\\.versions`, VERSIONS, versionList(text)),
  rule: define(
    `rule\\.${ID}`,
    'a rule’s results',
    v.pipe(
      record,
      v.object({
        hasPassed: v.optional(v.boolean()),
        version: optionalText,
        passedVersion: optionalText,
        csharp: v.optional(v.picklist(['passed', 'open'])),
        tab: optionalText,
      }),
    ),
  ),
  place: define(
    `place\\.${ID}`,
    'a place with stage, step, isFinished and savedAtMs',
    v.object({
      stage,
      step: text,
      plan: v.optional(v.object({ steps: v.optional(v.array(text)), language: v.optional(v.literal('csharp')) })),
      isFinished: v.boolean(),
      savedAtMs: index,
    }),
  ),
  progress: define(`progress\\.${ID}`, 'a workshop’s stage', stage),
  outsideWorkshops: define('outsideWorkshops', 'a list of keys', v.array(id)),
  bet: define(`bet\\.${ID}`, 'an answer’s number', index),
  choice: define(`choice\\.${ID}`, 'a list of answers’ numbers', v.array(index)),
  guessVersions: define(`guess\\.${ID}\\.versions`, VERSIONS, versionList(text)),
  guess: define(`guess\\.${ID}`, 'a written answer', text),
  chosen: define(
    `chosen\\.${ID}`,
    'the sliders’ settings',
    v.custom<unknown>((value) => isObject(value) && plainCopy(value, 'the settings').ok),
  ),
  dares: define('dares', 'a list of dares', v.array(text)),
  seen: define('incidents\\.seen', 'a list of incidents', v.array(id)),
  missed: define('incidents\\.missed', 'a list of incidents', v.array(id)),
  shifts: define(
    'shifts\\.finished',
    'a list of shifts, each with shift, play and savedAtMs',
    v.array(
      v.object({
        shift: id,
        play: v.object({
          tries: v.array(v.array(id)),
          screen: v.literal('result'),
          isRepeat: v.boolean(),
          playId: v.optional(id),
        }),
        savedAtMs: index,
      }),
    ),
  ),
  tours: define('tours', 'a list of tours', v.array(id)),
  // A lesson's key can be very long, and a greedy match can then overflow the stack.
  lessonCode: define('lesson\\.[^]+?\\.code', 'a valid lesson, as JSON in a string', lessonText),
  lessonVersions: define('lesson\\.[^]+?\\.versions', VERSIONS, versionList(lessonText)),
  storyCode: define(`story\\.${ID}\\.code`, 'a story’s file, as JSON in a string', storyText),
  storyVersions: define(`story\\.${ID}\\.versions`, VERSIONS, versionList(storyText)),
  lessons: define(
    'lessons',
    'a list of valid lessons, each with a key',
    v.array(v.object({ key: text, lesson: v.custom<unknown>((value) => checkLesson(value).ok) })),
  ),
  copy: define(`copy\\.${ID}`, 'a run with key, title, savedAtMs and a link that starts with #/', run),
  drafts: define(
    'drafts',
    'a list of runs, each with key, title, savedAtMs and a link that starts with #/',
    v.array(run),
  ),
};

export type EntryKind = keyof typeof ENTRY_KINDS;
export type EntryValue<Kind extends EntryKind> = v.InferOutput<(typeof ENTRY_KINDS)[Kind]['schema']>;
export type Entry = {
  readonly [Kind in EntryKind]: { readonly kind: Kind; readonly key: string; readonly value: EntryValue<Kind> };
}[EntryKind];

export const KIND_ORDER = Object.keys(ENTRY_KINDS) as readonly EntryKind[];

export const findEntryKind = (key: string): EntryKind | undefined =>
  KIND_ORDER.find((kind) => ENTRY_KINDS[kind].pattern.test(key));

/** Undefined if the key isn't allowed, or its value is invalid. */
export function parseEntry(key: string, value: unknown): Entry | undefined {
  const kind = findEntryKind(key);
  const parsed = kind && v.safeParse(ENTRY_KINDS[kind].schema, value, { abortEarly: true });
  return parsed?.success ? ({ kind, key, value: parsed.output } as Entry) : undefined;
}

/** A text's storage keys, with their values. */
export const toTextValues = (key: string, { code, versions }: SavedText): readonly (readonly [string, unknown])[] => [
  ...(code === undefined ? [] : [[getCodeKey(key), code] as const]),
  ...(versions.length === 0 ? [] : [[`${key}.versions`, versions] as const]),
];

/** Like the page's own readers, it skips a list's damaged items and keeps the others. */
export function parseStoredEntry(key: string, value: unknown): Entry | undefined {
  return parseEntry(key, Array.isArray(value) ? value.filter((item) => parseEntry(key, [item])) : value);
}
