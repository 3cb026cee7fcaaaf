import { addressOf } from '../kernel/addresses.ts';
import type { CastMember, Parameters, Process } from '../kernel/types.ts';
import { getLeaves } from '../machines/flatMachine.ts';
import type { MachineProcess } from '../machines/machineProcess.ts';
import type { CastDescription } from './types.ts';

/** Who is there under these parameters, from the rows of the cast. */
export const membersUnder =
  (cast: readonly CastDescription[]) =>
  (parameters: Parameters): readonly CastMember[] =>
    cast.flatMap((part) => {
      const { kind, countParameter, spareParameter, program } = part;
      const process = 'processUnder' in part ? part.processUnder(parameters) : part.process;
      if (process === undefined) return [];
      const member = { process, ...(program !== undefined && { program }) };
      if (countParameter === undefined) return [{ address: kind, ...member }];
      const count = (name: string | undefined) => (name === undefined ? 0 : (parameters[name] as number));
      const length = count(countParameter) + count(spareParameter);
      return Array.from({ length }, (_, place) => ({ address: addressOf(kind, place + 1), ...member }));
    });

export type CastMachine = MachineProcess<unknown>;

const isMachine = (process: Process): process is CastMachine => 'machine' in process;

/** The machine that runs a kind of process under these parameters. */
export function getCastMachine(
  cast: readonly CastDescription[],
  kind: string,
  parameters: Parameters,
): CastMachine | undefined {
  const part = cast.find((candidate) => candidate.kind === kind);
  const process = part && ('processUnder' in part ? part.processUnder(parameters) : part.process);
  return process && isMachine(process) ? process : undefined;
}

/** A machine with only one state besides `off` offers no chart. */
export const hasStatechart = ({ machine }: CastMachine): boolean => getLeaves(machine.root).length > 2;
