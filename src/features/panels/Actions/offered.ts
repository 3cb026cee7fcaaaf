import type { Command, WorldView } from '../../../simulation/kernel/types.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '../../../simulation/scenarios/names.ts';
import type { World } from '../../../simulation/scenarios/types.ts';

/** Something that can be done now, without choosing to whom: a button. */
export type Offered = { readonly label: string; readonly sentence: string; readonly command: Command };

/**
 * The world's actions for its stage, its verbs that need no aim, and the ways back: healing and restarting. What is done to
 * one process is in its menu.
 */
export function offeredActions(world: World, view: WorldView): readonly Offered[] {
  const onStage = world.actions.flatMap((action) => {
    const command = action.kind === 'press' ? action.command(view) : undefined;
    if (action.kind !== 'press' || command === undefined) return [];
    return [{ label: action.labelNow?.(view) ?? action.label, sentence: action.sentence, command }];
  });
  const verbs = world.commands
    .filter(({ fields }) => fields.every(({ optional }) => optional))
    .map(({ do: verb, label, sentence }) => ({ label, sentence, command: { do: verb } }))
    .filter(({ command }) => !('missed' in world.kernel.perform(command, view, () => 0)));
  const isCut = view.rules().some(({ kind }) => kind === 'partition');
  const down = view.addresses().filter((address) => view.process(address)?.status === 'crashed');
  const all = [
    ...onStage,
    ...verbs,
    ...(isCut
      ? [{ label: 'Heal the network', sentence: 'Ends all network partitions.', command: { do: 'heal' } }]
      : []),
    ...down.map((address) => ({
      label: `Restart ${withDisplayNames(world, address)}`,
      sentence: `${withDisplayNamesCapitalised(world, address)} starts again, with what is on its disk.`,
      command: { do: 'restart', target: address },
    })),
  ];
  const isFirst = ({ command }: Offered, at: number) =>
    all.findIndex((other) => JSON.stringify(other.command) === JSON.stringify(command)) === at;
  return all.filter(isFirst);
}
