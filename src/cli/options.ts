import { parseDurationMs } from '#common/format/parseDuration.ts';
import {
  DURATION_HINT,
  describeMs,
  formatDurationRange,
  getTypedUnitMs,
} from '#engine/simulation/scenarios/durationRange.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import {
  accept,
  describeValue,
  didYouMean,
  formatAlternatives,
  refuse,
} from '#engine/simulation/scenarios/validation.ts';
import type { CommandSpec } from './commandTable.ts';

/** `flag` takes no value, `value` takes one, and `pairs` takes one or more `name=value`. */
type OptionKind = 'flag' | 'value' | 'pairs';

export const getOptionName = (signature: string): string => signature.split(' ')[0]!;

export const getOptionNames = (options: CommandSpec['options']): string[] => Object.keys(options).map(getOptionName);

function getOptionKind(signature: string): OptionKind {
  if (signature.includes('=')) return 'pairs';
  return signature.includes(' ') ? 'value' : 'flag';
}

export const isHelpOption = (arg: string): boolean => arg === '--help' || arg === '-h';

/** A negative number and `-` are values. */
const isOption = (arg: string): boolean => arg.startsWith('--') || isHelpOption(arg);

/** A command's positional operands and named options. */
export type ParsedArgs = {
  readonly operands: readonly string[];
  readonly values: ReadonlyMap<string, string>;
  readonly flags: ReadonlySet<string>;
  readonly pairs: ReadonlyMap<string, readonly (readonly [name: string, value: string])[]>;
};

/** Parses the arguments after the command name. Every command accepts `--help` besides its `options`. */
export function parseCommandArgs(
  argv: readonly string[],
  command: string,
  options: CommandSpec['options'],
): Checked<ParsedArgs> {
  const kinds = new Map(Object.keys(options).map((signature) => [getOptionName(signature), getOptionKind(signature)]));
  const allowed = [...kinds.keys()];
  const operands: string[] = [];
  const values = new Map<string, string>();
  const flags = new Set<string>();
  const pairs = new Map<string, (readonly [string, string])[]>();
  for (let index = 0; index < argv.length; index++) {
    const arg = argv[index]!;
    if (isHelpOption(arg)) {
      flags.add('--help');
      continue;
    }
    if (!isOption(arg) || arg === '--') {
      if (arg !== '--') operands.push(arg);
      continue;
    }
    const equals = arg.indexOf('=');
    const name = equals < 0 ? arg : arg.slice(0, equals);
    const inlineValue = equals < 0 ? undefined : arg.slice(equals + 1);
    const kind = kinds.get(name);
    if (kind === undefined) {
      const guess = didYouMean(name, allowed) || `: expected ${formatAlternatives(allowed) || 'none'}`;
      return refuse(name, `${command} has no option ${describeValue(name)}${guess}`);
    }
    if (kind === 'flag') {
      if (inlineValue !== undefined)
        return refuse(name, `${name} is ${describeValue(inlineValue)}: expected nothing after it`);
      flags.add(name);
    } else if (kind === 'value') {
      const value = inlineValue ?? argv[++index];
      if (value === undefined || value === '') return refuse(name, `${name} has no value: expected one after it`);
      if (inlineValue === undefined && isOption(value))
        return refuse(name, `the value of ${name} is missing: expected one before ${describeValue(value)}`);
      if (values.has(name)) return refuse(name, `${name} appears twice: expected it once`);
      values.set(name, value);
    } else {
      const given = inlineValue === undefined ? takePairs(argv, index + 1) : [inlineValue];
      if (inlineValue === undefined) index += given.length;
      if (given.length === 0) return refuse(name, `${name} has no value: expected name=value after it`);
      for (const pair of given) {
        const split = pair.indexOf('=');
        if (split < 1) return refuse(name, `${name} is ${describeValue(pair)}: expected name=value`);
        const before = pairs.get(name) ?? [];
        const key = pair.slice(0, split);
        if (before.some(([other]) => other === key)) {
          return refuse(name, `${name} names ${key} twice: expected it once`);
        }
        pairs.set(name, [...before, [key, pair.slice(split + 1)]]);
      }
    }
  }
  return accept({ operands, values, flags, pairs });
}

/**
 * Takes all following arguments that look like pairs (`--set a=1 b=2`). If none does, takes the next non-option, so
 * that it is reported as malformed.
 */
function takePairs(argv: readonly string[], from: number): string[] {
  const given: string[] = [];
  for (let index = from; index < argv.length && /^[A-Za-z][\w.-]*=/.test(argv[index]!); index++)
    given.push(argv[index]!);
  const next = argv[from];
  return given.length === 0 && next !== undefined && !isOption(next) ? [next] : given;
}

/** Parses an option as an integer from `min` to `max`. */
export function parseIntegerOption(name: string, text: string, min: number, max: number): Checked<number> {
  if (/^[0-9]{1,16}$/.test(text) && Number(text) >= min && Number(text) <= max) return accept(Number(text));
  return refuse(name, `${name} is ${describeValue(text)}: expected a whole number from ${min} to ${max}`);
}

/** Parses an option as whole milliseconds from `minMs` to `maxMs`, given as a bare number or with a unit. */
export function parseDurationOption(name: string, text: string, minMs: number, maxMs: number): Checked<number> {
  const ms = parseDurationMs(text);
  if (ms !== undefined && Number.isInteger(ms) && ms >= minMs && ms <= maxMs) return accept(ms);
  const unitMs = getTypedUnitMs(text);
  const expected =
    unitMs !== undefined && Number.isInteger(ms)
      ? formatDurationRange(minMs, maxMs, unitMs)
      : `a whole number from ${minMs} to ${describeMs(maxMs)}, ${DURATION_HINT}`;
  return refuse(name, `${name} is ${describeValue(text)}: expected ${expected}`);
}

/** Parses a range such as `1..1000`, or a single number. */
export function parseRangeOption(name: string, text: string, max: number): Checked<{ first: number; last: number }> {
  const match = /^([0-9]{1,10})(?:\.\.([0-9]{1,10}))?$/.exec(text);
  const first = Number(match?.[1]);
  const last = Number(match?.[2] ?? match?.[1]);
  if (match !== null && first <= last && last <= max) return accept({ first, last });
  return refuse(name, `${name} is ${describeValue(text)}: expected first..last, each from 0 to ${max}, e.g. 1..1000`);
}

/** Parses a shard such as `2/4`, the second of four. */
export function parseShardOption(name: string, text: string): Checked<{ index: number; of: number }> {
  const match = /^([0-9]{1,6})\/([0-9]{1,6})$/.exec(text);
  const index = Number(match?.[1]);
  const of = Number(match?.[2]);
  if (match !== null && index >= 1 && index <= of) return accept({ index, of });
  return refuse(name, `${name} is ${describeValue(text)}: expected part/parts, e.g. 1/4`);
}
