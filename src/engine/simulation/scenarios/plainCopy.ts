import type { Json } from '../kernel/types.ts';
import type { JsonObject } from './json.ts';
import type { Checked } from './types.ts';
import { accept, describeValue, didYouMean, refuse } from './validation.ts';

/** The maximum nesting of arrays and objects. */
export const MAX_JSON_DEPTH = 32;

/** The maximum number of values, including arrays and objects. Several times what 2,000 script entries need. */
export const MAX_JSON_VALUES = 100_000;

/** Keys that allow prototype pollution. */
const DANGEROUS_KEYS: ReadonlySet<string> = new Set(['__proto__', 'constructor', 'prototype']);

export function isDangerousKey(key: string): boolean {
  return DANGEROUS_KEYS.has(key);
}

/**
 * Deep-copies untrusted input as plain data, so that it cannot change after validation. Rejects functions, class
 * instances, prototype-polluting keys, and nesting deeper than 32, which also catches cycles.
 */
export function plainCopy(input: unknown, name = 'the scenario'): Checked<Json> {
  try {
    const budget = { left: MAX_JSON_VALUES };
    return accept(copyValue(input, '', 1, budget));
  } catch (error) {
    if (error instanceof NotPlainError) return refuse(error.where, `${error.where || name} ${error.message}`);
    // Only a getter or proxy can throw here, and neither can come from a file or link.
    return refuse('', `${name} could not be read: expected plain data`);
  }
}

class NotPlainError extends Error {
  constructor(
    readonly where: string,
    what: string,
  ) {
    super(what);
  }
}

function copyValue(input: unknown, where: string, depth: number, budget: { left: number }): Json {
  budget.left -= 1;
  if (budget.left < 0) throw new NotPlainError('', `holds more than ${MAX_JSON_VALUES} values: expected fewer`);
  if (input === null || typeof input === 'boolean' || typeof input === 'string') return input;
  // Keep NaN and infinities: the field's own validation gives a better error.
  if (typeof input === 'number') return input === 0 ? 0 : input;
  if (typeof input !== 'object') throw new NotPlainError(where, `is ${describeValue(input)}: expected plain data`);
  if (depth > MAX_JSON_DEPTH) throw new NotPlainError('', `is nested more than ${MAX_JSON_DEPTH} deep: expected less`);
  if (Array.isArray(input)) {
    if (input.length > budget.left)
      throw new NotPlainError('', `holds more than ${MAX_JSON_VALUES} values: expected fewer`);
    return Array.from(input, (item, index) => copyValue(item, `${where}[${index}]`, depth + 1, budget));
  }
  const prototype: unknown = Object.getPrototypeOf(input);
  if (prototype !== Object.prototype && prototype !== null) throw new NotPlainError(where, 'is not plain data');
  const result: { [key: string]: Json } = {};
  for (const [key, value] of Object.entries(input)) {
    if (isDangerousKey(key)) throw new NotPlainError(where, `has the key ${describeValue(key)}, which is not allowed`);
    if (value !== undefined) result[key] = copyValue(value, joinPath(where, key), depth + 1, budget);
  }
  return result;
}

/** Appends a key to an error path, quoting it if it is unusual. */
function joinPath(where: string, key: string): string {
  const name = /^[A-Za-z0-9_]{1,40}$/.test(key) ? key : describeValue(key);
  return where === '' ? name : `${where}.${name}`;
}

/** An error for the first unknown key, or undefined. */
export function unknownKey(object: JsonObject, known: readonly string[], where: string) {
  for (const key of Object.keys(object)) {
    if (!known.includes(key)) {
      const place = where === '' ? 'the scenario' : where;
      return refuse(where, `${place} has the unknown key ${describeValue(key)}${didYouMean(key, known)}`);
    }
  }
  return undefined;
}
