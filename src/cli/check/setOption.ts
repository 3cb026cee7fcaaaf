import { durationOrText, numberOrText } from '#engine/simulation/scenarios/parameterText.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import {
  accept,
  describeValue,
  didYouMean,
  formatAlternatives,
  refuse,
} from '#engine/simulation/scenarios/validation.ts';
import { getSpellings, normalizeKey } from '#engine/vendors/lookup.ts';
import { convertVendorValue } from '#engine/vendors/readValue.ts';
import type { SettingValue, VendorRow } from '#engine/vendors/row.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import type { FieldValue, Subject } from '#tools/config-check/reader/types.ts';
import { describeForm, isLegalValue } from '#tools/config-check/reader/values.ts';
import { getStackCheck } from '#tools/config-check/stacks.ts';
import type { ParsedArgs } from '../options.ts';

/** Gives each subject the values of `--set` that its stack has. The limits are the vendor's, not the simulation's. */
export function applySetOption(args: ParsedArgs, subjects: readonly Subject[]): Checked<readonly Subject[]> {
  let current = subjects;
  for (const [key, text] of args.pairs.get('--set') ?? []) {
    const next: Subject[] = [];
    for (const subject of current) {
      const applied = applyPair(subject, key, text.trim());
      if (!applied.ok) return applied;
      next.push(applied.value);
    }
    if (current.length > 0 && next.every((subject, index) => subject === current[index])) {
      const stacks = formatAlternatives([...new Set(subjects.map(({ stack }) => stack))]);
      const keys = [...new Set(subjects.flatMap(({ values }) => values.map(({ origin }) => origin.key)))];
      const hint =
        didYouMean(key, keys) || `: expected ${formatAlternatives(keys.map((own) => own.replace(/^-+/, '')))}`;
      return refuse('--set', `--set: no check of ${stacks} uses ${key}${hint}`);
    }
    current = next;
  }
  return accept(current);
}

const canHave = (row: VendorRow, value: SettingValue | undefined): value is SettingValue =>
  value !== undefined &&
  (value === row.default ||
    (typeof value === typeof row.default && isLegalValue(row, value) && writeVendorValue(row, value) !== undefined));

/** A value of our own setting, as `run --set` takes it. */
function readSettingText({ unit, default: usual }: VendorRow, text: string): SettingValue | undefined {
  if (typeof usual === 'boolean') return text === 'true' ? true : text === 'false' ? false : undefined;
  if (typeof usual === 'string') return text;
  const value = unit === 'count' ? numberOrText(text) : durationOrText(text);
  return Number.isInteger(value) ? value : undefined;
}

/** The subject itself if it has no such key. */
function applyPair(subject: Subject, key: string, text: string): Checked<Subject> {
  const { fields, optionalGroups = [], constants = {} } = getStackCheck(subject.stack);
  const isKey = (other: string) => normalizeKey(other) === normalizeKey(key);
  const reject = (hint = '') =>
    refuse('--set', `--set: ${key} is ${describeValue(text)}: expected a value that ${subject.stack} can have${hint}`);
  if (Object.hasOwn(constants, key)) return String(constants[key]) === text ? accept({ ...subject }) : reject();

  const changes = new Map<FieldValue, SettingValue>();
  const ofSetting = subject.values.filter(({ row }) => row.setting === key);
  for (const field of ofSetting) {
    const { row } = field;
    const value = readSettingText(row, text);
    if (!ofSetting.some((other) => canHave(other.row, value))) return reject();
    // Of two keys that make up one setting, the weaker counts only while the stronger has its default.
    if (canHave(row, value)) changes.set(field, value);
    else if (row.overriddenBy === undefined) changes.set(field, row.default);
  }
  for (const field of ofSetting.length > 0 ? [] : subject.values) {
    const { rows } = [...fields, ...optionalGroups.flat()].find(({ id }) => id === field.id)!;
    const row = isKey(field.origin.key) ? field.row : rows.find((own) => getSpellings(own, subject.stack).some(isKey));
    if (row === undefined) continue;
    const value = convertVendorValue(row, text);
    if (!canHave(row, value)) return reject(`, which is ${describeForm(row)}`);
    changes.set(field, value);
  }

  const twice = [...changes.keys()].find(({ origin }) => origin.kind === 'user');
  if (twice !== undefined) return refuse('--set', `--set gives ${twice.origin.key} twice: expected it once`);
  const values = subject.values.map((field): FieldValue => {
    const value = changes.get(field);
    // The file's own spelling stays, because a fix is written into the file.
    return value === undefined ? field : { ...field, value, origin: { kind: 'user', key: field.origin.key } };
  });
  return accept(changes.size === 0 ? subject : { ...subject, values });
}
