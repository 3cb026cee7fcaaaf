import type { Json } from '#engine/simulation/kernel/types.ts';
import { type PendingCall, ProgramError } from '#engine/simulation/programs/protocol.ts';

/* What the drivers of learners' programs share. */

/** Undefined if the argument is no object, or has no such field. */
export const readField = ({ args }: PendingCall, index: number, field: string): Json | undefined =>
  (Object(args[index]) as { readonly [field: string]: Json })[field];

/** Reads an argument that must be one of the values that the program was given. `index` is the argument that `value` comes from. */
export function readKnown<T>(
  { name, args, line }: PendingCall,
  value: unknown,
  known: readonly T[],
  expected: string,
  index = 0,
): T {
  if (!known.includes(value as T))
    throw new ProgramError(`${name} needs ${expected}, not ${JSON.stringify(args[index])}.`, line);
  return value as T;
}

export function update<D>(turn: { data: D }, change: Partial<NoInfer<D>>): void {
  turn.data = { ...turn.data, ...change };
}
