import { invariant } from '../kernel/invariant.ts';
import type { ParamName, WorldTypes } from '../kernel/types.ts';
import type { ParameterDescription } from './types.ts';

/** By parameter name, the invariants that some value of it, or a change during the run, may violate. */
export type MayBreak<W extends WorldTypes = WorldTypes> = { readonly [Name in ParamName<W>]?: readonly string[] };

/** Adds `mayBreak` to each parameter description listed in the table. */
export function withMayBreak(
  parameters: readonly ParameterDescription[],
  table: MayBreak,
): readonly ParameterDescription[] {
  const names = parameters.map(({ name }) => name);
  const unknown = Object.keys(table).find((name) => !names.includes(name));
  invariant(unknown === undefined, `there is no parameter ${unknown} that could violate a guarantee`);
  return parameters.map((parameter) =>
    table[parameter.name] === undefined ? parameter : { ...parameter, mayBreak: table[parameter.name] },
  );
}
