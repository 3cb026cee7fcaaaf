import { formatExactMs } from '#common/format/duration.ts';
import { parseDurationMs } from '#common/format/parseDuration.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { getUnitLabel } from '#engine/simulation/scenarios/formatParameter.ts';
import type { NumberParameter } from '#engine/simulation/scenarios/parameters.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';
import { parseNumber } from '../../../ui/decimals.ts';

/** A number that users can type. Its value and range are in the scenario's unit. */
export type TypedField = {
  readonly label: string;
  /** The words before and after the number: "from", "s". */
  readonly prefix?: string;
  readonly unit: string;
  /** These kinds take other units too. A `duration` has none beside it, so its text needs one. */
  readonly kind?: 'seconds' | 'duration' | 'rate';
  readonly value?: number | undefined;
  readonly min: number;
  readonly max: number;
  /** How many of the scenario's units make one of the field's. */
  readonly scale: number;
  readonly isInteger?: boolean;
  /** What an empty field means. Without it, the field needs a number. */
  readonly placeholder?: string | undefined;
  /** What to do about a number above `max`. */
  readonly advice?: string | undefined;
};

export const SECONDS = { unit: 's', scale: 1_000, kind: 'seconds' } as const;

/** A moment of the run. */
export const TIME: TypedField = { label: 'Time', prefix: 'at', ...SECONDS, min: 0, max: DAY_MS };

export function toParameterField(parameter: NumberParameter): TypedField {
  const { label, unit, min, max } = parameter;
  const field = { label, min, max, unit: getUnitLabel(parameter) ?? '', scale: unit === 'probability' ? 0.01 : 1 };
  if (unit === 'ms') return { ...field, ...SECONDS };
  return unit === 'perSecond' ? { ...field, kind: 'rate' } : { ...field, isInteger: unit === 'count' };
}

export function formatField({ kind, scale }: TypedField, value: number | undefined): string {
  if (value === undefined) return '';
  if (kind === 'duration') return formatExactMs(value);
  const number = value / scale;
  return String(Number(kind === 'rate' && number < 1 ? number.toPrecision(3) : number.toFixed(3)));
}

/** As the timeline shows it: minutes and seconds, perhaps after hours. */
const CLOCK_TIME = /^(?:(\d+):)?(\d+):([0-5]?\d(?:\.\d+)?) *s?$/;

/** In "1,500" the comma may separate thousands or decimals, but not in "0,750". */
const AMBIGUOUS_COMMA = /(?<![\d:])[1-9]\d{0,2},\d{3}(?!\d)/;

/** "300/min", "40 invoices per hour". */
const RATE = /^([\d.]+)[a-z ]*?(?:\/| per | an? ) *([a-z]+)$/i;

function parseTimeMs(text: string): number | undefined {
  const [isClockTime, hours = '0', minutes, seconds] = CLOCK_TIME.exec(text) ?? [];
  return parseDurationMs(isClockTime ? `${hours}h${minutes}m${seconds}s` : text);
}

function parseRate(text: string): number | undefined {
  const [, count, period] = RATE.exec(text.replace(/ *[rq]ps$/i, '/s')) ?? [];
  const periodMs = period && parseDurationMs(`1${period}`);
  return periodMs ? (Number(count) * 1_000) / periodMs : undefined;
}

function parseWithUnit({ kind }: TypedField, text: string): number | undefined {
  if (kind === undefined) return undefined;
  return (kind === 'rate' ? parseRate : parseTimeMs)(text.replace(',', '.'));
}

function describeRange(field: TypedField): string {
  const { kind, scale, min, max, isInteger } = field;
  const range = `from ${formatField(field, min)} to ${formatField(field, max)}`;
  if (kind === 'duration') return `a time ${range}, such as 30 s or 5 min`;
  if (kind === 'rate') return `a rate ${range} ${field.unit}, such as 5 or 300/min`;
  return `${kind === 'seconds' ? 'seconds' : isInteger && scale === 1 ? 'a whole number' : 'a number'} ${range}`;
}

/** A number may have its unit after it, and a time may have another form, as in `500ms`, `2m` or `1:30.5`. */
export function parseValue(field: TypedField, typed: string): Checked<number | undefined> {
  const { label, unit, kind, scale, min, max, isInteger, placeholder, advice } = field;
  const text = typed.trim().replace(/\s/g, ' ');
  if (text === '' && placeholder !== undefined) return accept(undefined);
  const refuseReadings = (part: string, readings: readonly (string | number)[]) =>
    refuse(label, `${label}: ${part} could mean ${readings.join(' or ')}, so enter one of those.`);
  const [ambiguous] = AMBIGUOUS_COMMA.exec(text) ?? [];
  if (ambiguous !== undefined)
    return refuseReadings(
      ambiguous,
      ['.', ''].map((separator) => Number(ambiguous.replace(',', separator))),
    );
  const number = parseNumber(text.replace(unit, '').replace(/[x×]$/, ''));
  if (kind === 'duration' && number !== undefined && number > 0)
    return refuseReadings(text, [`${number} ms`, `${number} s`]);
  const value = number === undefined ? parseWithUnit(field, text) : number * scale;
  const exact = Number(value?.toFixed(kind === 'seconds' ? 3 : 6));
  if (exact >= min && exact <= max && (!isInteger || Number.isInteger(exact))) return accept(exact);
  const limit = `${formatField(field, max)} ${unit}`.trim();
  if (exact > max && advice) return refuse(label, `${label}: our limit is ${limit}. ${advice}`);
  const orEmpty = placeholder === undefined ? '' : ', or leave it empty';
  return refuse(label, `${label}: enter ${describeRange(field)}${orEmpty}.`);
}
