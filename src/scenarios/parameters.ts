import { invariant } from '../kernel/invariant.ts';
import type { Json, Parameters } from '../kernel/types.ts';
import { accept, didYouMean, oneOf, refuse, show } from './sentences.ts';
import type { Checked, ParameterDescription, World } from './types.ts';

/** Every parameter of a world at its default, in the order of their descriptions. */
export function defaultsOf(world: World): Parameters {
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

/** The description of a parameter by its name, or a refusal that guesses what was meant. */
export function parameterOf(world: World, name: unknown, where = 'parameters'): Checked<ParameterDescription> {
  const description = world.parameters.find((candidate) => candidate.name === name);
  if (description !== undefined) return accept(description);
  const names = world.parameters.map((candidate) => candidate.name);
  const guess = didYouMean(name, names) || `: expected ${oneOf(names)}`;
  return refuse(where, `there is no parameter ${show(name)} in the world ${world.id}${guess}`);
}

/**
 * What is more than nothing is at least so much: a duration, so that nothing happens a million times a second, and a rate, so
 * that the time between two events is one that can be counted.
 */
const LEAST: { readonly [unit: string]: number | undefined } = { ms: 1, perSecond: 0.000_001 };

/**
 * Whether a value may stand for a parameter: its type and its range. A slider's step is not enforced, so a file may say
 * 0.123; but what is counted is whole, and durations and rates are not as small as one likes (`LEAST`).
 */
export function checkParameter(
  description: ParameterDescription,
  value: unknown,
  what = `parameter ${description.name}`,
): Checked<Json> {
  const sentence = (name: string, given: unknown) =>
    `${name} is ${show(given)}: expected ${expectationOf(description)}`;
  const refused = (hint = '') => refuse(description.name, sentence(what, value) + hint);
  switch (description.kind) {
    case 'number':
      if (!isNumberWithin(value, description.min, description.max)) return refused();
      if (isWhole(description) && !Number.isInteger(value)) return refused();
      if (value > 0 && value < (LEAST[description.unit] ?? 0)) return refused();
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
          return refuse(description.name, sentence(`${what}, number ${index + 1},`, item));
      }
      return accept(value as readonly number[]);
    }
  }
}

/** What a parameter takes, in words: `a number from 0 to 1`. */
function expectationOf(description: ParameterDescription): string {
  switch (description.kind) {
    case 'number': {
      const least = LEAST[description.unit];
      if (least !== undefined && description.min === 0) return `0, or a number from ${least} to ${description.max}`;
      const noun = isWhole(description) ? 'a whole number' : 'a number';
      return `${noun} from ${description.min} to ${description.max}`;
    }
    case 'boolean':
      return 'true or false';
    case 'choice':
      return oneOf(description.choices.map((choice) => choice.value));
    case 'numbers':
      return `a list of at most ${description.most} numbers from ${description.min} to ${description.max}`;
  }
}

/** All parameters of a world: those given, checked, and the defaults for the rest. */
export function fillParameters(world: World, partial: Parameters): Checked<Parameters> {
  const values: { [name: string]: Json } = { ...defaultsOf(world) };
  for (const [name, value] of Object.entries(partial)) {
    const description = parameterOf(world, name);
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

function isWhole(description: ParameterDescription): boolean {
  return description.kind === 'number' && (description.unit === 'count' || description.unit === 'ppm');
}
