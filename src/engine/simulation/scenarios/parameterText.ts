import { parseDurationMs } from '#common/format/parseDuration.ts';
import type { Json } from '../kernel/types.ts';
import { checkParameter, isDuration, refuseDurationText } from './parameters.ts';
import type { Checked, ParameterDescription } from './types.ts';

const NUMBER = /^-?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:[eE][+-]?[0-9]+)?$/;

/**
 * Parses a parameter value from the CLI or a link: `0.5`, `50%`, `5m`, `true`, `exponential`, or a list as `3~5~8` (`none` if
 * empty).
 */
export function readParameterText(description: ParameterDescription, text: string, label?: string): Checked<Json> {
  const value = parseValue(description, text);
  const checked = checkParameter(description, value, label);
  if (checked.ok || !isDuration(description) || typeof numberOrText(text) === 'number') return checked;
  return refuseDurationText(description, text, label);
}

/** The inverse of `readParameterText`. */
export const writeParameterText = (value: Json): string =>
  Array.isArray(value) ? value.join('~') || 'none' : String(value);

function parseValue(description: ParameterDescription, text: string): Json {
  switch (description.kind) {
    case 'number':
      if (description.unit === 'probability') return shareOrText(text);
      return description.unit === 'ms' ? durationOrText(text) : numberOrText(text);
    case 'boolean':
      return text === 'true' ? true : text === 'false' ? false : text;
    case 'choice':
      return text;
    case 'numbers':
      return text === 'none' ? [] : text.split('~').map(numberOrText);
  }
}

/** Parses a number, or returns the text unchanged if it is not one. */
export function numberOrText(text: string): number | string {
  return NUMBER.test(text) ? Number(text) : text;
}

/** Parses a share, as `0.29` or `29%`, or returns the text unchanged if it is neither. */
function shareOrText(text: string): number | string {
  const percent = /^([0-9]+(?:\.[0-9]+)?) ?%$/.exec(text)?.[1];
  // An exponent avoids the rounding error of a division, so both spellings give the same run.
  return percent === undefined ? numberOrText(text) : Number(`${percent}e-2`);
}

/** Parses milliseconds or a duration with a unit, or returns the text unchanged if it is neither. */
export const durationOrText = (text: string): number | string => parseDurationMs(text) ?? numberOrText(text);
