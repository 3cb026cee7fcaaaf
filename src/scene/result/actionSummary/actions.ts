import { isKernelCommand, isPoolCommand } from '../../../simulation/kernel/kernelCommand.ts';
import { isKind, type KernelEntryKind, SCRIPT_ADDRESS } from '../../../simulation/kernel/trace.ts';
import type { Address, Command, Micros, TraceEntry } from '../../../simulation/kernel/types.ts';
import { FAULT_ENTRY_KINDS } from '../../../simulation/metrics/faultTimeline.ts';
import { getCommandLabel } from '../../../simulation/scenarios/commands.ts';
import { formatTarget } from '../../../simulation/scenarios/formatCommand.ts';
import { formatParameterValue } from '../../../simulation/scenarios/formatParameter.ts';
import type { World } from '../../../simulation/scenarios/types.ts';

/** A command of the script that took effect. */
export type Action = {
  readonly command: Command;
  readonly atMicros: Micros;
  /** The entries that it caused at once. They have addresses where the command has roles. */
  readonly effects: readonly TraceEntry[];
};

const COMMAND_KINDS: readonly KernelEntryKind[] = ['commandGiven', 'commandMissed', 'parameterChanged', 'diskWiped'];

/** The kinds of entry that record a command, its effects, and the end of a fault. */
export const ACTION_ENTRY_KINDS: ReadonlySet<string> = new Set([...COMMAND_KINDS, ...FAULT_ENTRY_KINDS]);

/** The commands in a trace, without those that missed their target. */
export function readActions(trace: readonly TraceEntry[]): Action[] {
  const actions = new Map<number, Action & { readonly effects: TraceEntry[] }>();
  for (const entry of trace) {
    const { id, causeId, atMicros } = entry;
    const cause = actions.get(causeId);
    if (isKind(entry, 'commandGiven')) actions.set(id, { command: entry.data.command, atMicros, effects: [] });
    else if (entry.kind === 'commandMissed') actions.delete(causeId);
    else if (cause?.atMicros === atMicros) cause.effects.push(entry);
  }
  return [...actions.values()];
}

/** The process that an action hit, if it was exactly one. */
export function getActionTarget({ effects }: Action): Address | undefined {
  const addresses = new Set(effects.map(({ address }) => address).filter((address) => address !== SCRIPT_ADDRESS));
  return addresses.size === 1 ? [...addresses][0] : undefined;
}

/** The label and the formatted value of the parameter that a `set` command changes. */
export function getSetting(command: Command, world: World): { readonly label: string; readonly value: string } {
  const parameter = world.parameters.find(({ name }) => name === command.parameter)!;
  return { label: parameter.label, value: formatParameterValue(parameter, command.value!) };
}

function describeLink({ from, to, bothWays }: { from: string; to: string; bothWays?: boolean }, world: World): string {
  const [near, far] = [from, to].map((end) => formatTarget(end, world));
  return bothWays === false ? `the link from ${near} to ${far}` : `the link between ${near} and ${far}`;
}

/** What follows "You": "killed worker 1". `address` replaces a role that the command aims at. */
export function describeAction(command: Command, address: Address | undefined, world: World): string {
  const target = formatTarget(address ?? String(command.target), world);
  if (isPoolCommand(command)) return command.do === 'deploy' ? 'started a deploy' : `sent SIGTERM to ${target}`;
  if (command.do === 'outage') return 'began an outage';
  if (command.do === 'recover') return 'ended the outage';
  if (!isKernelCommand(command)) {
    const chosen = `chose “${getCommandLabel(command, world)}”`;
    return command.target === undefined ? chosen : `${chosen} for ${target}`;
  }
  switch (command.do) {
    case 'set': {
      const { label, value } = getSetting(command, world);
      return typeof command.value === 'boolean' ? `turned “${label}” ${value}` : `set “${label}” to ${value}`;
    }
    case 'crash':
      return command.processOnly ? `crashed the process of ${target}` : `killed ${target}`;
    case 'restart':
      return `restarted ${target}`;
    case 'wipeDisk':
      return `wiped the disk of ${target}`;
    case 'pause':
      return `froze ${target}`;
    case 'resume':
      return `resumed ${target}`;
    case 'skew':
      return `changed the clock of ${target}`;
    case 'slow':
      return command.factor === 1 ? `restored the speed of ${target}` : `slowed down ${target}`;
    case 'partition':
      return 'partitioned the network';
    case 'heal':
      return 'healed the network';
    case 'cut':
      return `cut ${describeLink(command, world)}`;
    case 'slowLink':
      return `slowed down ${describeLink(command, world)}`;
    case 'mend':
      return `restored ${describeLink(command, world)}`;
    case 'drop':
      return 'dropped a message';
    case 'delay':
      return 'delayed a message';
  }
}
