import { formatMsInWords } from '#common/format/duration.ts';
import { formatNumber, formatShare } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import type { Json, Scenario } from '../simulation/scenarios/types.ts';

/** How a value is formatted. By default, inferred from the unit suffix of the parameter's name. */
const VALUE_FORMATS = ['percent', 'duration', 'perSecond', 'number', 'list', 'word'] as const;
export type ValueFormat = (typeof VALUE_FORMATS)[number];

/**
 * A parsed `{…}` placeholder: a value of the card's own run (`servers`, `seed`, `script.pause.atMs`), or of another
 * preset whose id is the prefix (`naive.itemCount`). A suffix such as `as number` selects the format.
 */
export type ValueReference = {
  readonly preset?: string | undefined;
  /**
   * One of `seed`, `untilMs`, `parameters.<name>`, `script.<verb>.atMs` (its first occurrence), `script.<verb>.<field>`
   * (a field of that command, such as `value`) or `script.<verb>..<verb>` (the time between the two).
   */
  readonly of: string;
  readonly as?: ValueFormat | undefined;
};

const ROOT_PATH_PATTERN = /^(?:seed$|untilMs$|parameters\.|script\.)/;

export function parseValueReference(text: string): ValueReference {
  const [path = '', suffix] = text.split(' as ');
  const as = VALUE_FORMATS.find((format) => format === suffix);
  const dot = path.indexOf('.');
  const isOwn = ROOT_PATH_PATTERN.test(path) || dot < 0;
  const of = isOwn ? path : path.slice(dot + 1);
  return {
    preset: isOwn ? undefined : path.slice(0, dot),
    of: ROOT_PATH_PATTERN.test(of) ? of : `parameters.${of}`,
    as,
  };
}

/**
 * Formats a scenario's value: `formatScenarioValue(naive, 'parameters.failureProbability')` → "30%"; undefined if it is
 * missing. The scenario must come from the catalogue, so that its parameters are complete.
 */
export function formatScenarioValue(scenario: Scenario, path: string, as?: ValueFormat): string | undefined {
  const value = lookUpPath(scenario, path);
  return value === undefined || value === null ? undefined : formatValue(value, as ?? inferFormat(path));
}

function lookUpPath(scenario: Scenario, path: string): Json | undefined {
  const [root = '', ...rest] = path.split('.');
  if (root === 'seed') return scenario.seed;
  if (root === 'untilMs') return scenario.untilMs;
  const name = rest.join('.');
  if (root === 'parameters') return Object.hasOwn(scenario.parameters, name) ? scenario.parameters[name] : undefined;
  if (root !== 'script') return undefined;
  const [from = '', second = '', third] = rest;
  const start = scenario.script.find((entry) => entry.do === from)?.atMs;
  if (start === undefined) return undefined;
  if (second !== '') return scenario.script.find((entry) => entry.do === from)?.[second];
  const end = scenario.script.find((entry) => entry.do === third && entry.atMs > start)?.atMs;
  return end === undefined ? undefined : end - start;
}

/** Infers the format from the name's unit suffix. */
function inferFormat(path: string): ValueFormat {
  if (path.endsWith('Ms') || path.includes('..')) return 'duration';
  if (path.endsWith('PerSecond')) return 'perSecond';
  if (path.endsWith('Probability') || path.endsWith('Share')) return 'percent';
  return 'number';
}

function formatValue(value: Json, format: ValueFormat): string {
  if (Array.isArray(value)) return value.length === 0 ? 'none' : formatList(value.map(String));
  if (typeof value !== 'number' || format === 'word' || format === 'list') return String(value);
  switch (format) {
    case 'percent':
      return formatShare(value);
    case 'duration':
      return withoutLineBreak(formatMsInWords(value));
    case 'perSecond':
      return formatRate(value);
    case 'number':
      return formatNumber(value);
  }
}

/** Keeps a number and its unit on one line. */
export const withoutLineBreak = (text: string): string => text.replaceAll(' ', '\u00a0');

/** Slow rates are easier to picture as an interval: "one in 2 seconds". */
function formatRate(perSecond: number): string {
  const every = 1 / perSecond;
  if (perSecond < 1 && Math.abs(every - Math.round(every * 10) / 10) < 1e-9)
    return `one in ${withoutLineBreak(formatMsInWords(every * 1000))}`;
  return perSecond === 1 ? 'one per second' : `${formatNumber(perSecond)} per second`;
}
