import { getDefaultFields, isSameField } from '../../../config-reader/fields.ts';
import type { CheckedStack, ConfigField, Origin } from '../../../config-reader/types.ts';
import { parseDurationMs } from '../../../format/parseDuration.ts';
import { MAX_JOB_MS } from '../../../simulation/scenarios/commands.ts';
import { formatDurationRange, getTypedUnitMs } from '../../../simulation/scenarios/durationRange.ts';
import type { World } from '../../../simulation/scenarios/types.ts';
import { asSentence } from '../../../simulation/scenarios/validation.ts';
import { formatVendorDefault } from '../../../vendors/formatDefault.ts';
import { readVendorValue } from '../../../vendors/readValue.ts';
import type { SettingValue, VendorRow, VendorUnit } from '../../../vendors/row.ts';
import { writeVendorValue } from '../../../vendors/writeValue.ts';
import type { Edits } from './formStore.ts';

/** One setting in the form. It has either a valid `field` or an `error`. */
export type FormField = {
  readonly id: string;
  readonly label: string;
  readonly text: string;
  readonly unit: string | undefined;
  /** Empty for a field that is typed. */
  readonly choices: readonly string[];
  readonly placeholder: string;
  readonly field?: ConfigField;
  readonly error?: string;
};

const UNIT_LABELS: { readonly [Unit in VendorUnit]?: string } = { ms: 'ms', s: 's', springDuration: 'ms' };

/** The words that a row takes, without synonyms. Empty for a number. */
function getChoices({ unit, values = {} }: VendorRow): readonly (readonly [word: string, value: SettingValue])[] {
  if (unit === 'presence') return Object.entries({ 'not set': false, set: true });
  if (unit !== 'word' && unit !== 'list') return [];
  return Object.entries(values).filter(([, value], index) => Object.values(values).indexOf(value) === index);
}

/** A stack's fields: the user's edits over the values that were read. A refused field is absent from `readFields`. */
export function getFormFields(
  stack: CheckedStack,
  world: World,
  readFields: readonly ConfigField[],
  edits: Edits,
): readonly FormField[] {
  return getDefaultFields(stack).map((defaultField) => {
    const id = defaultField.row.keys[0]!;
    const read = readFields.find(({ row }) => isSameField(row, defaultField.row));
    const { row } = read ?? defaultField;
    const choices = getChoices(row);
    const write = (value: SettingValue) => choices.find((one) => one[1] === value)?.[0] ?? writeVendorValue(row, value);
    const label = read !== undefined && 'key' in read.origin ? read.origin.key : row.keys[0]!;
    const edit = edits[id];
    const base = {
      id,
      label,
      text: edit ?? (read && write(read.value)) ?? '',
      unit: /^\d*$/.test(edit?.trim() ?? '') ? UNIT_LABELS[row.unit] : undefined,
      choices: choices.map(([word]) => word),
      placeholder: read ? (write(row.default) ?? 'not set') : '',
    };
    if (read === undefined && !edit?.trim()) return { ...base, error: 'Not read from the file. Enter your value.' };
    if (edit === undefined) return { ...base, field: read };
    if (edit.trim() === '') return { ...base, field: { ...defaultField, row } };

    const withValue = (value: SettingValue) => ({ ...base, field: { row, value, origin: { kind: 'user' as const } } });
    const choice = choices.find(([word]) => word === edit);
    if (choice !== undefined) return withValue(choice[1]);
    const parameter = world.parameters.find(({ name }) => name === row.setting)!;
    const checked = readVendorValue(row, parameter, edit, 'this value');
    return checked.ok ? withValue(checked.value) : { ...base, error: asSentence(checked.problem.sentence) };
  });
}

export function describeOrigin(origin: Origin, row: VendorRow): string {
  switch (origin.kind) {
    case 'line':
      return `From line ${origin.line}`;
    case 'fallback':
      return `From line ${origin.line}: the placeholder’s fallback`;
    case 'default':
      return 'Default, unless your code sets it';
    case 'user':
      return `Entered by you. Default: ${formatVendorDefault(row)}`;
  }
}

/** Has neither `ms` nor `error` while the field is empty. */
export type JobTime = { readonly ms?: number; readonly error?: string };

/** A bare number is refused, because people mean seconds as often as milliseconds. */
export function readJobTime(text: string, usualMs = 0): JobTime {
  if (text.trim() === '') return {};
  const ms = /[a-z]\s*$/i.test(text) ? parseDurationMs(text) : undefined;
  if (ms === undefined) return { error: 'Enter a time with its unit, such as 400ms, 1s or 2m.' };
  if (ms < 1 || ms > MAX_JOB_MS)
    return { error: `Enter a time from ${formatDurationRange(1, MAX_JOB_MS, getTypedUnitMs(text))}.` };
  if (ms < usualMs) return { error: 'The longest job can’t be shorter than the usual one.' };
  return { ms: Math.round(ms) };
}
