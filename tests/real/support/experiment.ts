import { expect } from 'vitest';
import type { KNOWN_DIFFERENCES } from '#page/app/pages/knownDifferences.ts';
import type { Scope } from './scope.ts';

export type Result = { readonly [field: string]: number | boolean | string };

export type Difference = {
  /** Its entry on the page "What this does not model". */
  readonly reason: keyof typeof KNOWN_DIFFERENCES;
  /** The simulation's value of each field that differs. All other fields must agree. */
  readonly simulated: Result;
};

/** One fault, in a real program and in the simulation. */
export type Experiment = {
  readonly name: string;
  /** How far apart two numbers may be. The default is 0. */
  readonly tolerance?: number;
  readonly difference?: Difference;
  readonly observe: (scope: Scope) => Promise<Result>;
  readonly simulate: () => Promise<Result>;
};

/** The fields of `actual` that don't match `expected`. */
export function diff(actual: Result, expected: Result, tolerance = 0): Partial<Result> {
  function matches(field: string) {
    const [a, b] = [actual[field], expected[field]];
    return typeof a === 'number' && typeof b === 'number' ? Math.abs(a - b) <= tolerance : a === b;
  }
  const fields = Object.keys({ ...actual, ...expected }).filter((field) => !matches(field));
  return Object.fromEntries(fields.map((field) => [field, actual[field]]));
}

/** Fails on a new difference, and on a known one that has changed or is obsolete. */
export function expectOnlyKnownDifference(
  { tolerance, difference }: Pick<Experiment, 'tolerance' | 'difference'>,
  simulated: Result,
  real: Result,
): void {
  const message = `Where the simulated ${JSON.stringify(simulated)} differs from the real ${JSON.stringify(real)}`;
  expect(diff(simulated, real, tolerance), message).toStrictEqual(difference?.simulated ?? {});
}

export const getTitle = ({ name, difference }: Experiment) =>
  `${name}: ${difference ? `differs (${difference.reason})` : 'agrees'}`;
