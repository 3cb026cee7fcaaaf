import { createAddress } from '../kernel/addresses.ts';
import type { CastMember, Parameters } from '../kernel/types.ts';
import { getNumberParameter } from './parameters.ts';
import type { CastDescription } from './types.ts';

/** Returns a function that expands the cast descriptions into processes for given parameters. */
export const createCastResolver =
  (cast: readonly CastDescription[]) =>
  (parameters: Parameters): readonly CastMember[] =>
    cast.flatMap((part) => {
      const { kind, countParameter, spareParameter, program } = part;
      const process = 'selectProcess' in part ? part.selectProcess(parameters) : part.process;
      if (process === undefined) return [];
      const member = { process, ...(program !== undefined && { program }) };
      if (countParameter === undefined) return [{ address: kind, ...member }];
      const count = (name: string | undefined) => (name === undefined ? 0 : getNumberParameter(parameters, name));
      const length = count(countParameter) + count(spareParameter);
      return Array.from({ length }, (_, index) => ({ address: createAddress(kind, index + 1), ...member }));
    });
