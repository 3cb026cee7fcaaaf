import * as v from 'valibot';
import { isObject } from '#common/utils/values.ts';
import type { Command, Json } from '../kernel/types.ts';
import { DAY_MS } from './commands.ts';
import { describeMs } from './durationRange.ts';
import { isJsonObject, type JsonObject } from './json.ts';
import { ACCEPTED_SCENARIO_KEYS } from './keys.ts';
import { unknownKey } from './plainCopy.ts';
import { MAX_SCRIPT_ENTRIES, MAX_SEED } from './scriptValidation.ts';
import type { Checked } from './types.ts';
import { accept, describeValue, refuse } from './validation.ts';

/** Limits on a recorded rule: its decisions, and the length of its code. */
const MAX_DECISIONS = 5_000;
const MAX_CODE_LENGTH = 10_000;

export const MAX_TEXT_LENGTHS = {
  title: 200,
  by: 60,
  question: 600,
  answer: 300,
  because: 600,
  stop: 2_000,
  explanation: 1_000,
} as const;
export const MAX_STOPS = 20;
export const MAX_STOP_TARGETS = 4;
export const MAX_ANSWERS = 8;
export const MAX_OWN_ROWS = 6;
export const MAX_REMOVED_ROWS = 20;

/** A run lasts at least a millisecond, so that there is something to show. */
const MIN_UNTIL_MS = 1;

const MIN_SPEED = 0.01;
const MAX_SPEED = 1_000;

// Text may contain newlines and tabs, but no other control characters or lone surrogates.
const FORBIDDEN_CHARACTERS = /[\p{Surrogate}]|(?![\n\t])\p{Cc}/u;

/*
 * Each field is one predicate and one message (`v.custom`), because each built-in valibot check would add to the
 * bundle.
 */

const string = (isValid: (value: string) => boolean, expected: string) =>
  v.custom<string>((value) => typeof value === 'string' && isValid(value), expected);

const number = (isValid: (value: number) => boolean, expected: string) =>
  v.custom<number>((value) => typeof value === 'number' && isValid(value), expected);

const oneOf = <const T extends Json>(values: readonly T[], expected: string) =>
  v.custom<T>((value) => values.some((allowed) => allowed === value), expected);

const text = (max: number) => {
  const expected = `expected text of 1 to ${max} characters`;
  return v.pipe(
    string(({ length }) => length >= 1 && length <= max, expected),
    v.check(
      (value) => !FORBIDDEN_CHARACTERS.test(value),
      'it contains control characters or broken ones: expected plain text',
    ),
  );
};

const id = (what: string) => string((value) => /^[A-Za-z0-9][A-Za-z0-9_.-]{0,79}$/.test(value), `expected ${what}`);

/** A metric that exists once for each of several things names its own after a colon: `lag:0`. */
const metricId = string((value) => /^[A-Za-z0-9][A-Za-z0-9_.:-]{0,79}$/.test(value), 'expected the id of a figure');

const hasMicroPrecision = (value: number): boolean => /^[0-9]+(?:\.[0-9]{1,3})?$/.test(String(value));

/** A time or duration in milliseconds, with microsecond precision. */
const ms = (min: number) =>
  number(
    (value) => value >= min && value <= DAY_MS && hasMicroPrecision(value),
    `expected milliseconds from ${min} to ${describeMs(DAY_MS)}, with at most three decimals`,
  );

const seed = number(
  (value) => Number.isInteger(value) && value >= 0 && value <= MAX_SEED,
  `expected a whole number from 0 to ${MAX_SEED}`,
);

const speed = number(
  (value) => value >= MIN_SPEED && value <= MAX_SPEED,
  `expected a number from ${MIN_SPEED} to ${MAX_SPEED}`,
);

const list = <T extends v.GenericSchema>(item: T, max: number, what: string) => {
  const expected = `expected a list of at most ${max} ${what}`;
  return v.pipe(
    v.array(item, expected),
    v.check(({ length }) => length <= max, expected),
  );
};

const trueOnly = oneOf([true], 'expected true, or leave it out');
const finite = number(Number.isFinite, 'expected a number');

const answer = v.strictObject(
  {
    text: text(MAX_TEXT_LENGTHS.answer),
    right: v.optional(trueOnly),
    because: v.optional(text(MAX_TEXT_LENGTHS.because)),
    stale: v.optional(trueOnly),
  },
  'expected an object with text, and perhaps right and because',
);

const expectation = 'expected an object with promise and is, or with figure and atMs';

const invariantExpectation = v.strictObject(
  {
    promise: id('the id of a guarantee'),
    is: oneOf(['kept', 'broken'], 'expected kept or broken'),
    byMs: v.optional(ms(0)),
    side: v.optional(oneOf(['first', 'second'], 'expected first or second')),
  },
  expectation,
);

const metricExpectation = v.strictObject(
  {
    figure: metricId,
    atMs: ms(0),
    min: v.optional(finite),
    max: v.optional(finite),
    side: v.optional(oneOf(['first', 'second'], 'expected first or second')),
    firstOverSecond: v.optional(finite),
  },
  expectation,
);

/** A `RunCondition` (`types.ts`). `schema.ts` checks that it names exactly one metric or invariant. */
const condition = v.strictObject(
  {
    after: v.optional(id('a verb')),
    figure: v.optional(metricId),
    min: v.optional(finite),
    max: v.optional(finite),
    promise: v.optional(id('the id of a guarantee')),
    is: v.optional(oneOf(['kept', 'broken'], 'expected kept or broken')),
  },
  'expected an object with figure or promise, and perhaps after',
);

const fixedTime = v.strictObject({ atMs: ms(0) }, 'expected an object with atMs, or with figure or promise');

const hasKey = (input: unknown, key: string): boolean => isObject(input) && Object.hasOwn(input, key);

const hasTime = (input: unknown) => hasKey(input, 'atMs');

const stop = v.strictObject(
  {
    when: v.lazy((input) => (hasTime(input) ? fixedTime : condition)),
    why: text(MAX_TEXT_LENGTHS.stop),
    at: v.optional(list(id('an address or a role'), MAX_STOP_TARGETS, 'addresses and roles')),
    stale: v.optional(trueOnly),
    drafted: v.optional(trueOnly),
  },
  'expected an object with when and why',
);

const explanation = v.strictObject(
  { text: text(MAX_TEXT_LENGTHS.explanation), stale: v.optional(trueOnly) },
  'expected an object with text, and perhaps stale',
);

const plainObject = v.custom<{ [key: string]: Json }>(isObject, 'expected an object in braces');

const story = v.strictObject(
  {
    endMs: ms(MIN_UNTIL_MS),
    stale: v.optional(trueOnly),
    outcomeId: v.optional(metricId),
    why: v.optional(explanation),
    help: v.optional(explanation),
    rows: v.optional(list(plainObject, MAX_OWN_ROWS, 'rows')),
    removedRows: v.optional(list(metricId, MAX_REMOVED_ROWS, 'ids of rows')),
  },
  'expected an object with endMs, and perhaps outcomeId, why, help, rows, removedRows and stale',
);

const expectationFor = (input: unknown) => (hasKey(input, 'figure') ? metricExpectation : invariantExpectation);

const action = v.custom<Command>((input) => hasKey(input, 'do'), 'expected an object with do and its fields');

const side = v.strictObject(
  {
    label: text(120),
    preset: v.optional(id('the id of a library scenario')),
    seed: v.optional(seed),
    parameters: v.optional(plainObject),
    script: v.optional(list(plainObject, MAX_SCRIPT_ENTRIES, 'entries')),
  },
  'expected an object with label, and perhaps preset, seed, parameters and script',
);

const comparison = v.strictObject({ first: side, second: side }, 'expected an object with first and second');

export const isLanguageTag = (value: string): boolean => /^[a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,3}$/.test(value);

const rule = v.strictObject(
  {
    name: id('the name of a rule'),
    decisions: list(
      v.custom<Json>(() => true),
      MAX_DECISIONS,
      'decisions',
    ),
  },
  'expected an object with name and decisions',
);

export const MAX_NAME_LENGTH = 60;

const nameText = v.pipe(
  text(MAX_NAME_LENGTH),
  v.check((value) => value.trim() !== '' && !/[\n\t]/.test(value), 'expected a name on one line'),
);

const name = v.strictObject({ one: nameText, many: v.optional(nameText) }, 'expected an object with one and many');

/** The structure of a scenario after merging with its preset. `schema.ts` then validates it against its world. */
const shape = v.strictObject({
  format: oneOf([1], 'expected 1'),
  world: id('the id of a world'),
  preset: v.optional(id('the id of a library scenario')),
  title: text(MAX_TEXT_LENGTHS.title),
  by: v.optional(text(MAX_TEXT_LENGTHS.by)),
  lang: v.optional(string(isLanguageTag, 'expected a language: de, pt-BR')),
  names: v.optional(v.pipe(plainObject, v.record(v.string(), name))),
  seed,
  untilMs: ms(MIN_UNTIL_MS),
  speed,
  parameters: plainObject,
  script: list(plainObject, MAX_SCRIPT_ENTRIES, 'entries'),
  start: v.optional(v.custom<Json>(() => true)),
  rule: v.optional(rule),
  question: v.optional(text(MAX_TEXT_LENGTHS.question)),
  watch: v.optional(text(600)),
  code: v.optional(text(MAX_CODE_LENGTH)),
  answers: v.optional(list(answer, MAX_ANSWERS, 'answers')),
  headline: v.optional(id('the id of a headline')),
  stops: v.optional(list(stop, MAX_STOPS, 'stops')),
  story: v.optional(story),
  opensAtMs: v.optional(ms(0)),
  pair: v.optional(list(id('the id of a library scenario'), 8, 'ids of library scenarios')),
  compare: v.optional(comparison),
  offers: v.optional(list(action, 8, 'actions')),
  actions: v.optional(list(id('the id of an action'), 6, 'ids of actions')),
  shownWhen: v.optional(condition),
  // One of `IGNORED_SCENARIO_KEYS`, which `canonicalScenario` leaves out.
  panels: v.optional(list(id('the id of a panel'), 12, 'panels')),
  expects: v.optional(list(v.lazy(expectationFor), 60, 'expectations')),
  finding: v.optional(plainObject),
});

export type ParsedScenario = v.InferOutput<typeof shape>;

/** Checks types, lengths and simple ranges, and reports the first problem. */
export function checkShape(input: JsonObject): Checked<ParsedScenario> {
  // Report unknown keys first: a misspelt key explains more than the missing key that results from it.
  const unknown = unknownKey(input, ACCEPTED_SCENARIO_KEYS, '') ?? unknownNestedKey(input);
  if (unknown !== undefined) return unknown;
  const result = v.safeParse(shape, input, { abortEarly: true });
  return result.success ? accept(result.output) : refuseIssue(result.issues[0]);
}

function unknownNestedKey(input: JsonObject) {
  for (const [name, entriesOf] of NESTED) {
    const items = input[name];
    if (!Array.isArray(items)) continue;
    for (const [index, item] of items.entries()) {
      const unknown = isJsonObject(item) && unknownKey(item, Object.keys(entriesOf(item)), `${name}[${index}]`);
      if (unknown) return unknown;
    }
  }
  if (isJsonObject(input.story)) {
    const { why, help } = input.story;
    const inStory =
      unknownKey(input.story, Object.keys(story.entries), 'story') ||
      (isJsonObject(why) && unknownKey(why, Object.keys(explanation.entries), 'story.why')) ||
      (isJsonObject(help) && unknownKey(help, Object.keys(explanation.entries), 'story.help'));
    if (inStory) return inStory;
  }
  const { compare, names } = input;
  for (const [nounId, given] of Object.entries(isJsonObject(names) ? names : {})) {
    const unknown = isJsonObject(given) && unknownKey(given, Object.keys(name.entries), `names.${nounId}`);
    if (unknown) return unknown;
  }
  if (!isJsonObject(compare)) return undefined;
  const sides = Object.entries(compare).flatMap(([name, variant]) =>
    isJsonObject(variant) ? (unknownKey(variant, Object.keys(side.entries), `compare.${name}`) ?? []) : [],
  );
  return unknownKey(compare, Object.keys(comparison.entries), 'compare') ?? sides[0];
}

type Entries = { readonly [key: string]: v.GenericSchema };

const NESTED: readonly (readonly [string, (item: unknown) => Entries])[] = [
  ['answers', () => answer.entries],
  ['stops', () => stop.entries],
  ['expects', (item) => expectationFor(item).entries],
];

function refuseIssue(issue: v.BaseIssue<unknown>) {
  const path = issue.path ?? [];
  const where = path
    .map(({ key }, index) => (typeof key === 'number' ? `[${key}]` : index === 0 ? String(key) : `.${key}`))
    .join('');
  const isMissing = issue.input === undefined;
  const message = isMissing ? describeMissingKey(path) : issue.message;
  return refuse(
    where,
    `${where || 'the scenario'} is ${isMissing ? 'missing' : describeValue(issue.input)}: ${message}`,
  );
}

/** Gets the "expected …" message of a missing key by validating null against its schema. */
function describeMissingKey(path: readonly v.IssuePathItem[]): string {
  const last = path[path.length - 1]!;
  const nested = NESTED.find(([name]) => path.length > 1 && name === path[0]!.key);
  const isInSide = path.length > 2 && path[0]!.key === 'compare';
  const isInStory = path.length > 1 && path[0]!.key === 'story';
  const isInName = path.length > 2 && path[0]!.key === 'names';
  const parent = isInSide ? side : isInStory ? (path.length > 2 ? explanation : story) : isInName ? name : shape;
  const entries: Entries = nested !== undefined ? nested[1](last.input) : parent.entries;
  const schema = entries[String(last.key)];
  const asked = schema === undefined ? undefined : v.safeParse(schema, null).issues?.[0].message;
  return asked ?? 'expected a value';
}
