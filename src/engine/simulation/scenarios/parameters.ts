import { invariant } from '../kernel/invariant.ts';
import type { Json, Parameters } from '../kernel/types.ts';
import { DURATION_HINT, describeMs, formatDurationRange, getTypedUnitMs } from './durationRange.ts';
import type { Checked, ParameterDescription, World } from './types.ts';
import {
  accept,
  describeValue,
  didYouMean,
  findClosestMatch,
  formatAlternatives,
  formatSuggestion,
  refuse,
} from './validation.ts';

/** A world's default parameters, in the order of their descriptions. */
export function getDefaultParameters(world: World): Parameters {
  const values: { [name: string]: Json } = {};
  for (const description of world.parameters) values[description.name] = description.default;
  return values;
}

/** For code that serves all worlds and knows a numeric parameter only by its name. */
export function getNumberParameter(parameters: Parameters, name: string): number {
  const value = parameters[name];
  invariant(typeof value === 'number', `the parameter ${name} is not a number`);
  return value;
}

/** The end of a number's teaching range. Sliders and searches stop there. */
export const getSliderMax = ({ max, sliderMax }: { readonly max: number; readonly sliderMax?: number }): number =>
  sliderMax ?? max;

/** Looks up a parameter's description by name. The error suggests the closest match. */
export function findParameter(world: World, name: unknown, where = 'parameters'): Checked<ParameterDescription> {
  const description = world.parameters.find((candidate) => candidate.name === name);
  if (description !== undefined) return accept(description);
  return refuseParameter(world, name, where);
}

/** The error for an unknown parameter. It may also suggest one of `otherNames`. */
export function refuseParameter(world: World, name: unknown, where: string, otherNames: readonly string[] = []) {
  const names = world.parameters.map((candidate) => candidate.name);
  const suggestion = findClosestMatch(name, [...names, ...otherNames]);
  const hint = formatSuggestion(suggestion) || `: expected ${formatAlternatives(names)}`;
  const sentence = `there is no parameter ${describeValue(name)} in ${world.id}${hint}`;
  return refuse(where, sentence, { kind: 'parameter', suggestion });
}

/**
 * The smallest non-zero value by unit. It keeps a duration from firing a million times a second, and a rate from giving
 * an unrepresentable interval.
 */
const MIN_NONZERO: { readonly [unit: string]: number | undefined } = { ms: 1, perSecond: 0.000_001 };

/**
 * Validates a parameter value's type and range. The slider's step is not enforced, so a file may say 0.123, but counts
 * must be integers, and durations and rates have a minimum (`MIN_NONZERO`).
 */
export function checkParameter(
  description: ParameterDescription,
  value: unknown,
  label = `parameter ${description.name}`,
): Checked<Json> {
  const describe = isDuration(description) ? describeMs : describeValue;
  const sentence = (name: string, given: unknown) =>
    `${name} is ${describe(given)}: expected ${describeValidValues(description)}`;
  const refused = (hint = '') => refuse(description.name, sentence(label, value) + hint);
  switch (description.kind) {
    case 'number':
      if (!isNumberWithin(value, description.min, description.max)) return refused();
      if (requiresInteger(description) && !Number.isInteger(value)) return refused();
      if (value > 0 && value < (MIN_NONZERO[description.unit] ?? 0)) return refused();
      return accept(value === 0 ? 0 : value);
    case 'boolean':
      return typeof value === 'boolean' ? accept(value) : refused();
    case 'choice': {
      const values = description.choices.map((choice) => choice.value);
      if (typeof value === 'string' && values.includes(value)) return accept(value);
      return refused(didYouMean(value, values));
    }
    case 'numbers': {
      if (!Array.isArray(value) || value.length > description.most) return refused();
      for (const [index, item] of value.entries()) {
        if (!isNumberWithin(item, description.min, description.max))
          return refuse(description.name, sentence(`${label}, number ${index + 1},`, item));
      }
      return accept(value as readonly number[]);
    }
  }
}

export type NumberParameter = Extract<ParameterDescription, { kind: 'number' }>;

export const isDuration = (description: ParameterDescription): description is NumberParameter & { unit: 'ms' } =>
  description.kind === 'number' && description.unit === 'ms';

/** The refusal of a duration that was typed as other than a bare number. */
export function refuseDurationText({ name, min, max }: NumberParameter, text: string, label = `parameter ${name}`) {
  const unitMs = getTypedUnitMs(text);
  const range = formatDurationRange(min === 0 ? MIN_NONZERO.ms! : min, max, unitMs);
  const hint = unitMs === undefined ? `, ${DURATION_HINT}` : '';
  return refuse(name, `${label} is ${describeValue(text)}: expected ${min === 0 ? '0, or ' : ''}${range}${hint}`);
}

/** Describes the valid values: `a number from 0 to 1`. */
function describeValidValues(description: ParameterDescription): string {
  switch (description.kind) {
    case 'number': {
      const minNonzero = MIN_NONZERO[description.unit];
      const max = isDuration(description) ? describeMs(description.max) : description.max;
      if (minNonzero !== undefined && description.min === 0) return `0, or a number from ${minNonzero} to ${max}`;
      const noun = requiresInteger(description) ? 'a whole number' : 'a number';
      return `${noun} from ${description.min} to ${max}`;
    }
    case 'boolean':
      return 'true or false';
    case 'choice':
      return formatAlternatives(description.choices.map((choice) => choice.value));
    case 'numbers':
      return `a list of at most ${description.most} numbers from ${description.min} to ${description.max}`;
  }
}

/** Validates the given parameters and fills in defaults for the rest. */
export function fillParameters(world: World, partial: Parameters): Checked<Parameters> {
  const values: { [name: string]: Json } = { ...getDefaultParameters(world) };
  for (const [name, value] of Object.entries(partial)) {
    const description = findParameter(world, name);
    if (!description.ok) return description;
    const checked = checkParameter(description.value, value);
    if (!checked.ok) return checked;
    values[name] = checked.value;
  }
  return accept(values);
}

function isNumberWithin(value: unknown, min: number, max: number): value is number {
  return typeof value === 'number' && value >= min && value <= max;
}

function requiresInteger(description: ParameterDescription): boolean {
  return description.kind === 'number' && (description.unit === 'count' || description.unit === 'ppm');
}

/** Whether a change in the settings starts the run again. */
export const restartsRun = ({ changes, restartsScenario }: ParameterDescription, isPlayground = false): boolean =>
  changes === 'restart' || (restartsScenario === true && !isPlayground);
