import { formatExactMs } from '#common/format/duration.ts';
import { formatNumber, formatShare } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import type { Json } from '../kernel/types.ts';
import type { ParameterDescription } from './types.ts';

type Numeric = Extract<ParameterDescription, { kind: 'number' }>;

/** The unit shown after the number in an input field. */
export function getUnitLabel(parameter: Numeric): string | undefined {
  switch (parameter.unit) {
    case 'ms':
      return 'ms';
    case 'perSecond':
      return `${parameter.plural ?? `${parameter.noun ?? 'job'}s`}/s`;
    case 'probability':
      return '%';
    case 'factor':
      return '×';
    case 'ppm':
      return 'ppm';
    case 'count':
      return undefined;
  }
}

/** "2 jobs/s", "1 record/s". */
export function formatRate(perSecond: number, noun = 'job', plural = `${noun}s`): string {
  const number = formatNumber(perSecond);
  return `${number} ${number === '1' ? noun : plural}/s`;
}

/** Formats a parameter value for display: "50%", "2.5 s", "off", "Exponential backoff". */
export function formatParameterValue(parameter: ParameterDescription, value: Json): string {
  switch (parameter.kind) {
    case 'number': {
      const number = Number(value);
      const word = parameter.words?.[number];
      if (word !== undefined) return word;
      if (parameter.unit === 'ms') return formatExactMs(number);
      if (parameter.unit === 'probability') return formatShare(number);
      if (parameter.unit === 'perSecond') return formatRate(number, parameter.noun, parameter.plural);
      return formatNumber(number);
    }
    case 'boolean':
      return value === true ? 'on' : 'off';
    case 'choice':
      return parameter.choices.find((choice) => choice.value === value)?.label ?? String(value);
    case 'numbers':
      if (!Array.isArray(value) || value.length === 0) return 'none';
      return `${value.length > 1 ? (parameter.plural ?? `${parameter.noun}s`) : parameter.noun} ${formatList(value)}`;
  }
}

/** A longer list is cut short in a clause. */
const MAX_LISTED = 4;

/** A clause about a parameter's value: "a job takes 1 min", "“Pre-vote” is off". */
export function formatPhrase(parameter: ParameterDescription, value: Json): string {
  const {
    label,
    unsafe,
    kind,
    phrase = (text) => `“${label}” is ${kind === 'choice' ? `“${text}”` : text}`,
  } = parameter;
  if (!Array.isArray(value)) return unsafe?.[String(value)] ?? phrase(formatParameterValue(parameter, value), 1);
  const listed =
    value.length > MAX_LISTED ? [...value.slice(0, MAX_LISTED - 1), `${value.length - MAX_LISTED + 1} more`] : value;
  return phrase(formatList(listed), value.length);
}
