import { formatList } from '#common/utils/text.ts';
import { convertVendorValue } from '#engine/vendors/readValue.ts';
import type { SettingValue, VendorRow, VendorUnit } from '#engine/vendors/row.ts';
import type { Assumption, Definition, Field, FieldValue, Place, StackKeys } from './types.ts';

/* Turns a key's text into a value. The limits are the vendor's, never the simulation's. */

/** The text of a value that is defined elsewhere, such as `!Ref` or `valueFrom`. */
export const REFERENCE = '$(reference)';

const EXPRESSION = /[$#]\{|\{\{|<%|^\$[\w(]|^%\w+%$|^@.*@$|^(var|local|each|data|module|aws_\w+)\./;
const WHOLE_NUMBER = /^(0|[1-9]\d{0,14})$/;
/** Kafka's clients read counts and milliseconds as 32-bit integers. */
const MAX_INTEGER = 2_147_483_647;

/** What the vendor itself accepts. `--set` is more lenient: it takes `30s` for a key in milliseconds. */
const FORMS: { readonly [Unit in VendorUnit]?: readonly [pattern: RegExp, hint: string] } = {
  count: [WHOLE_NUMBER, 'a whole number from 1'],
  ms: [WHOLE_NUMBER, 'whole milliseconds without a unit'],
  s: [WHOLE_NUMBER, 'whole seconds without a unit'],
  goDuration: [/^(\d{1,9}(\.\d{1,9})?(ms|s|m|h)){1,4}$/, 'a duration with a unit (15s, 1m30s)'],
  timeSpan: [/^[\d.:]{5,30}$/, 'a TimeSpan (00:01:30)'],
  springDuration: [/^([1-9]\d{0,14}(ms|s|m|h|d)?|0|PT.{2,20})$/i, 'milliseconds or a duration (10s, PT10S)'],
};

export const isExpression = (text: string): boolean => EXPRESSION.test(text);

/** A boolean of YAML 1.1, which CloudFormation reads, in any case. Undefined for anything else. */
export function parseBoolean(text: string): boolean | undefined {
  if (/^(true|yes|on)$/i.test(text)) return true;
  return /^(false|no|off)$/i.test(text) ? false : undefined;
}

/** Whether the vendor takes this value. Our 0 may mean “no limit”, which a vendor's 0 never does. */
export function isLegalValue({ unit, range, values, default: usual }: VendorRow, value: SettingValue): boolean {
  if (typeof value !== 'number') return true;
  if (unit === 'count' && values?.[value] === value) return true;
  const min = unit === 'count' ? 1 : unit === 's' ? (range?.min ?? 0) : 0;
  const max = unit === 'count' || unit === 'ms' || unit === 'springDuration' ? MAX_INTEGER : Infinity;
  return (value >= min || value === usual) && value <= max;
}

export const describeForm = ({ unit, values = {}, range }: VendorRow): string =>
  `${FORMS[unit]?.[1] ?? formatList(Object.keys(values), 'or')}${unit === 's' && range?.min ? ', from 1' : ''}`;

function parse(row: VendorRow, text: string): SettingValue | undefined {
  if (row.unit === 'count' && row.values && Object.hasOwn(row.values, text)) return row.values[text];
  if (FORMS[row.unit]?.[0].test(text) === false || (row.unit === 'count' && text === '0')) return undefined;
  const value = convertVendorValue(row, text);
  return value !== undefined && isLegalValue(row, value) ? value : undefined;
}

/** Legal values that Lockstep has no model of: another assignor, or Kafka 4's reset by duration. */
const isForeignWord = ({ setting }: VendorRow, text: string): boolean =>
  setting === 'assignor' ? /^[["'\s]*(?!org\.apache\.kafka\.)\w+\./.test(text) : text.startsWith('by_duration:');

/** A key's text, where a file has it. */
export type Found = Place & {
  readonly key: string;
  readonly text: string;
  readonly isFallback?: boolean | undefined;
  readonly assumption?: Assumption | undefined;
  /** Needed only if the key refers to a value that other keys may refer to as well. */
  readonly definition?: Definition | undefined;
};

const definitions = new WeakMap<object, symbol>();

/** The definition that stands for a part of a parsed file. */
export function toDefinition(part: object): Definition {
  if (!definitions.has(part)) definitions.set(part, Symbol());
  return definitions.get(part)!;
}

const getDefinition = ({ definition, file, line, key }: Found): Definition => definition ?? `${file}:${line} ${key}`;

export function readValue({ id }: Field, row: VendorRow, found: Found): FieldValue {
  const { key, file, line, isFallback, assumption } = found;
  const text = found.text.trim();
  const definition = getDefinition(found);
  const unknown = (why: string, isMalformed?: true): FieldValue => ({
    id,
    row,
    value: undefined,
    definition,
    origin: { kind: 'unknown', key, file, line, why, ...(isMalformed && { isMalformed }) },
  });
  if (row.unit !== 'presence' && isExpression(text)) return unknown('it is set elsewhere');
  if (isForeignWord(row, text)) return unknown('Lockstep doesn’t know this choice');
  const value = parse(row, text);
  if (value === undefined) return unknown(`expected ${describeForm(row)}`, true);
  // Minified JSON can have the same key several times on one line.
  const known = { id, row, value, definition: typeof definition === 'string' ? `${definition} ${value}` : definition };
  if (assumption !== undefined) return { ...known, origin: { kind: 'assumed', key, ...assumption } };
  return { ...known, origin: { kind: isFallback ? 'fallback' : 'line', key, file, line } };
}

/** `elsewhere` says why the key may be set although we haven't seen it. Without it, the default is certain. */
export const absentValue = ({ id, rows: [row] }: Field, key: string, elsewhere?: string): FieldValue => ({
  id,
  row,
  value: row.default,
  origin: elsewhere === undefined ? { kind: 'default', key } : { kind: 'assumed', key, why: elsewhere },
});

export const unknownValue = ({ id, rows: [row] }: Field, key: string, why: string, place?: Place): FieldValue => ({
  id,
  row,
  value: undefined,
  origin: { kind: 'unknown', key, why, ...(place && { file: place.file, line: place.line }) },
});

/** A stack's values if no key is given. */
export const getAbsentValues = (stack: StackKeys, elsewhere?: string): readonly FieldValue[] =>
  stack.fields.map((field) => absentValue(field, stack.spell(field.rows[0], []), elsewhere));

const PLACEHOLDER = /^\$\{([\w.-]+)(?::[-=]?([^${}]*|\$\{[^${}]*\}))?\}$/;
const MAX_PLACEHOLDER_DEPTH = 8;

/** Follows `${name}` to its definition, or else `${name:5}` to its fallback. The key stays the one that was asked for. */
export function resolvePlaceholder(found: Found, findDefinition: (name: string) => Found | undefined): Found {
  let current = found;
  for (let depth = 0; depth < MAX_PLACEHOLDER_DEPTH; depth++) {
    const [, name, fallback] = PLACEHOLDER.exec(current.text.trim()) ?? [];
    if (name === undefined) break;
    const definition = findDefinition(name);
    // A variable's fallback may name the variable itself: `N=${N:-5}`.
    if (definition !== undefined && definition.text !== current.text)
      current = { ...definition, key: found.key, definition: getDefinition(definition) };
    else if (fallback !== undefined) current = { ...current, text: fallback, isFallback: true };
    else break;
  }
  return current;
}

/** Of several definitions, the last if all agree, and otherwise one whose value is unknown. */
export function agreeOn<T extends Found>(candidates: readonly T[]): T | undefined {
  const last = candidates.at(-1);
  return last && (candidates.every(({ text }) => text === last.text) ? last : { ...last, text: REFERENCE });
}

/** A subject's name from a file, unless it is an expression or could be something else than a name. */
export const toName = (text: string | undefined): string | undefined =>
  text !== undefined && /^[\p{L}\d][\p{L}\d._:/ -]{0,99}$/u.test(text) ? text : undefined;
