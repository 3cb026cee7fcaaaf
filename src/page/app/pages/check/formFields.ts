import { convertVendorValue } from '#engine/vendors/readValue.ts';
import type { SettingValue, VendorRow, VendorUnit } from '#engine/vendors/row.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import { formatFieldValue } from '#tools/config-check/fields.ts';
import { type FieldValue, formatPlace, type Subject, UNNAMED } from '#tools/config-check/reader/types.ts';
import { describeForm, isLegalValue } from '#tools/config-check/reader/values.ts';
import type { Edits } from './formStore.ts';

/** One setting in the form. */
export type FormField = {
  readonly field: FieldValue;
  readonly text: string;
  readonly unit: string | undefined;
  /** Empty for a field that is typed. */
  readonly choices: readonly string[];
  readonly placeholder: string;
  readonly hint: string;
  /** What the user typed is no value. */
  readonly error?: string;
};

const UNIT_LABELS: { readonly [Unit in VendorUnit]?: string } = { ms: 'ms', s: 's', springDuration: 'ms' };

/** The words that a row takes, without synonyms. Empty for a number. */
function getChoices({ unit, values = {} }: VendorRow): readonly (readonly [word: string, value: SettingValue])[] {
  if (unit === 'presence') return Object.entries({ 'not set': false, set: true });
  if (unit !== 'word' && unit !== 'list') return [];
  return Object.entries(values).filter(([, value], index) => Object.values(values).indexOf(value) === index);
}

/** A subject's fields, with the user's edits over the values that were read. */
export function getFormFields(subject: Subject, edits: Edits = {}): readonly FormField[] {
  return subject.values.map((read) => {
    const { row, origin } = read;
    const { key } = origin;
    const choices = getChoices(row);
    const write = (value: SettingValue | undefined) =>
      value === undefined ? '' : (choices.find((choice) => choice[1] === value)?.[0] ?? writeVendorValue(row, value));
    const edit = edits[read.id];
    const toFormField = (field: FieldValue): FormField => ({
      field,
      text: edit ?? write(read.value) ?? '',
      unit: /^\d*$/.test(edit?.trim() ?? '') ? UNIT_LABELS[row.unit] : undefined,
      choices: choices.map(([word]) => word),
      placeholder: read.value === undefined ? '' : (write(getUsualValue(read)) ?? 'not set'),
      hint: describeOrigin(field, getUsualValue(read)),
    });
    if (edit === undefined) return toFormField(read);
    if (edit.trim() === '')
      return toFormField(
        'line' in origin && read.value !== undefined
          ? { ...read, value: row.default, origin: { kind: 'default', key } }
          : read,
      );
    const value = choices.find(([word]) => word === edit)?.[1] ?? convertVendorValue(row, edit.trim());
    if (value !== undefined && isLegalValue(row, value))
      return toFormField({ ...read, value, origin: { kind: 'user', key } });
    return { ...toFormField(read), error: `This value can’t be used: expected ${describeForm(row)}.` };
  });
}

/** A framework may have another default than its vendor. */
const getUsualValue = ({ row, value, origin }: FieldValue): SettingValue =>
  origin.kind === 'default' ? value! : row.default;

function describeOrigin({ row, origin }: FieldValue, usual: SettingValue): string {
  switch (origin.kind) {
    case 'line':
      return `From ${formatPlace(origin)}`;
    case 'fallback':
      return `From ${formatPlace(origin)}: the fallback`;
    case 'default':
      return 'Default, unless your code sets it';
    case 'assumed':
      return `Assumed: ${origin.why}`;
    case 'unknown': {
      const { why, file = UNNAMED, line } = origin;
      return `Unknown${line === undefined ? '' : ` (${formatPlace({ file, line })})`}: ${why}. Enter your value.`;
    }
    case 'user':
      return `${origin.isFromLink ? 'From the link' : 'Entered by you'}. Default: ${formatFieldValue(row, usual)}`;
  }
}

export const withFormFields = (subject: Subject, formFields: readonly FormField[]): Subject => ({
  ...subject,
  values: formFields.map(({ field }) => field),
});
