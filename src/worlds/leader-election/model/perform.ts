import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { CommandOf, CommandOutcome } from '#engine/simulation/kernel/types.ts';
import type { SubmitCommand } from '../../common/model/messages.ts';
import type { CoordinatorCommand } from './protocol/messages.ts';
import { resolveLeaderElectionRole } from './roles.ts';
import type { LeaderElection, View } from './types.ts';

/** Resolves one of this world's commands to the process that receives it, or to the reason why it has no effect. */
export function performLeaderElectionCommand(
  command: CommandOf<LeaderElection>,
  view: View,
  random: () => number,
): CommandOutcome<CoordinatorCommand | SubmitCommand> {
  if (command.do === 'submit') {
    const up = getProcesses(view, 'producer').find(({ status }) => status === 'up');
    return { deliver: [{ to: up?.address ?? createAddress('producer', 1), command }] };
  }
  if (command.do !== 'stop' && command.do !== 'elect') return { missed: `this world has no command ${command.do}` };
  const { target } = command;
  const address = view.process(target) ? target : resolveLeaderElectionRole(target, view, random);
  const process = address === undefined ? undefined : view.process(address);
  if (process === undefined) return { missed: `there is no ${target} at the moment` };
  if (process.kind !== 'coordinator') return { missed: `${process.address} is not a coordinator` };
  if (process.status === 'crashed') return { missed: `${process.address} has crashed` };
  if (command.do === 'stop') {
    if (process.status === 'paused') return { missed: `${process.address} is paused and can’t hear the command` };
    return { deliver: [{ to: process.address, command: { do: 'stop' } }], thenCrash: process.address };
  }
  if (process.data?.isLeading) return { missed: `${process.address} already leads` };
  return { deliver: [{ to: process.address, command: { do: 'elect' } }] };
}
