import type { Command } from '../kernel/types.ts';
import { kernelCommands } from './commands.ts';
import type { CommandDescription, FaultEnd } from './types.ts';

/* Pairs faults with the commands that end them. For a world's own faults, pass `getCommands(world)`. */

type Descriptions = readonly CommandDescription[];

export const getFaultEnd = (verb: string, descriptions: Descriptions = kernelCommands): FaultEnd | undefined =>
  descriptions.find((description) => description.do === verb)?.end;

/** The command that ends a fault, aimed at the same process, link or partition. Undefined if no command does. */
export function createRecovery(fault: Command, descriptions: Descriptions = kernelCommands): Command | undefined {
  const recovery = getFaultEnd(fault.do, descriptions)?.recovery;
  if (recovery === undefined) return undefined;
  const { fields } = descriptions.find((description) => description.do === recovery.do)!;
  const aim = Object.entries(fault).filter(([key]) => key !== 'forMs' && fields.some(({ name }) => name === key));
  const { do: verb, ...values } = recovery;
  return { do: verb, ...Object.fromEntries(aim), ...values };
}

/**
 * Whether a command ends faults with this verb, whatever its target. `skew` and `slow` both begin and end a fault, so
 * their values decide.
 */
export function isRecoveryOf(verb: string, command: Command, descriptions: Descriptions = kernelCommands): boolean {
  const recovery = getFaultEnd(verb, descriptions)?.recovery;
  return recovery !== undefined && Object.entries(recovery).every(([key, value]) => (command[key] ?? value) === value);
}

/** Whether a command ends a partition, a link failure or a slow link. */
export const isNetworkRecovery = (command: Command): boolean =>
  ['partition', 'cut', 'slowLink'].some((verb) => isRecoveryOf(verb, command));
