import { parseDurationMs } from '#common/format/parseDuration.ts';
import { formatDurationRange, getTypedUnitMs } from '../simulation/scenarios/durationRange.ts';
import { checkParameter } from '../simulation/scenarios/parameters.ts';
import type { Checked, ParameterDescription } from '../simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '../simulation/scenarios/validation.ts';
import { normalizeKey } from './lookup.ts';
import type { SettingValue, VendorRow, VendorUnit } from './row.ts';
import { parseTimeSpanMs } from './timeSpan.ts';

const INTEGER = /^-?\d+$/;
const DECIMAL = /^(\d+(\.\d+)?|\.\d+)$/;
const ISO_DURATION = /^PT(?=\d)(\d+H)?(\d+M)?(\d+(\.\d+)?S)?$/i;

/** `bareMs` is what a number without a unit counts. Without it, such a number is refused. */
const DURATION_FORMS: { readonly [Unit in VendorUnit]?: { readonly bareMs?: number; readonly hint: string } } = {
  ms: { bareMs: 1, hint: 'in whole milliseconds or with a unit (45s, 5m)' },
  s: { bareMs: 1_000, hint: 'in whole seconds or with a unit (45s, 5m)' },
  springDuration: { bareMs: 1, hint: 'in whole milliseconds or with a unit (45s, PT5M)' },
  goDuration: { hint: 'with a unit (15s, 1m30s)' },
  isoDuration: { hint: 'with a unit (45s, PT5M) or as a TimeSpan (00:00:45)' },
  timeSpan: { hint: 'as a TimeSpan (00:00:45) or with a unit (45s, 5m)' },
};

/** Converts a value as the vendor writes it to a valid value of our setting. The error calls the key `label`. */
export function readVendorValue(
  row: VendorRow,
  parameter: ParameterDescription,
  text: string,
  label: string,
): Checked<SettingValue> {
  const value = convertVendorValue(row, text.trim());
  if (value !== undefined && checkParameter(parameter, value).ok) return accept(value);
  return refuse(label, `${label} is ${describeValue(text)}: expected ${describeExpected(row, parameter, text.trim())}`);
}

/** Like `readVendorValue`, without the simulation’s ranges. */
export function convertVendorValue(row: VendorRow, written: string): SettingValue | undefined {
  const { unit, values = {} } = row;
  const text = findEnumWord(row, written) ?? written;
  const translate = (word: string) =>
    Object.entries(values).find(([theirs]) => theirs.toLowerCase() === word.toLowerCase())?.[1];
  switch (unit) {
    case 'presence':
      return text !== '';
    case 'word':
      return translate(text);
    case 'list': {
      const [first = ''] = text.replace(/[[\]"'\s]/g, '').split(',');
      return translate(first === '' ? '[]' : first.slice(first.lastIndexOf('.') + 1));
    }
    case 'count':
      return INTEGER.test(text) ? Number(text) : undefined;
    case 'rate':
      return DECIMAL.test(text) ? Number(text) : undefined;
    default: {
      const ms = readDurationMs(unit, text);
      // “0s” is as special as “0”.
      return translate(ms === 0 ? '0' : text) ?? ms;
    }
  }
}

/** .NET writes `CooperativeSticky` or `2` for `cooperative-sticky`. */
const findEnumWord = ({ enumWords = [] }: VendorRow, text: string): string | undefined =>
  enumWords.find((word, number) => text === String(number) || text.toLowerCase() === normalizeKey(word));

function readDurationMs(unit: VendorUnit, text: string): number | undefined {
  const bareMs = DURATION_FORMS[unit]?.bareMs;
  if (INTEGER.test(text)) return bareMs === undefined ? undefined : Number(text) * bareMs;
  // A key of Azure is read in both of its notations, whichever the vendor's own is.
  const isAzure = unit === 'isoDuration' || unit === 'timeSpan';
  if (isAzure && text.includes(':')) return parseTimeSpanMs(text);
  const takesIso = isAzure || unit === 'springDuration';
  if (takesIso && ISO_DURATION.test(text)) return parseDurationMs(text.slice('PT'.length));
  return /[a-z]$/i.test(text) ? parseDurationMs(text) : undefined;
}

function describeExpected({ unit, values = {} }: VendorRow, parameter: ParameterDescription, text: string): string {
  if (parameter.kind !== 'number') return formatAlternatives(Object.keys(values));
  const { min, max } = parameter;
  const form = DURATION_FORMS[unit];
  if (form === undefined) return `${unit === 'rate' ? 'a number' : 'a whole number'} from ${min} to ${max}`;
  const unitMs = INTEGER.test(text) ? form.bareMs : getTypedUnitMs(text.replace(/^PT/i, ''));
  return `${formatDurationRange(min, max, unitMs)}, ${form.hint}`;
}
