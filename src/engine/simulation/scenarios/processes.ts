import { createAddress } from '../kernel/addresses.ts';
import type { Parameters, ProcessDefinition } from '../kernel/types.ts';
import { getNumberParameter } from './parameters.ts';
import type { ProcessDescription } from './types.ts';

/** Returns a function that expands the process descriptions into processes for given parameters. */
export const createProcessResolver =
  (processes: readonly ProcessDescription[]) =>
  (parameters: Parameters): readonly ProcessDefinition[] =>
    processes.flatMap((part) => {
      const { kind, countParameter, spareParameter, program } = part;
      const process = 'selectProcess' in part ? part.selectProcess(parameters) : part.process;
      if (process === undefined) return [];
      const member = { process, ...(program !== undefined && { program }) };
      if (countParameter === undefined) return [{ address: kind, ...member }];
      const count = (name: string | undefined) => (name === undefined ? 0 : getNumberParameter(parameters, name));
      const length = count(countParameter) + count(spareParameter);
      return Array.from({ length }, (_, index) => ({ address: createAddress(kind, index + 1), ...member }));
    });
