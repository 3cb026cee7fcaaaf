import { invariant } from '../kernel/invariant.ts';
import type { ParamName, WorldTypes } from '../kernel/types.ts';
import type { ParameterDescription } from './types.ts';

/** For parameters by name: the promises that some value of it, or a change while the run plays, may break. */
export type MayBreak<W extends WorldTypes = WorldTypes> = { readonly [Name in ParamName<W>]?: readonly string[] };

/** The descriptions, each with the promises that it may break. */
export function naming(parameters: readonly ParameterDescription[], table: MayBreak): readonly ParameterDescription[] {
  const names = parameters.map(({ name }) => name);
  const unknown = Object.keys(table).find((name) => !names.includes(name));
  invariant(unknown === undefined, `there is no parameter ${unknown} that could break a promise`);
  return parameters.map((one) => (table[one.name] === undefined ? one : { ...one, mayBreak: table[one.name] }));
}
