import type { Command, WorldView } from '#engine/simulation/kernel/types.ts';
import { hasEffect } from '#engine/simulation/scenarios/commands.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';

/** An action that is available now and needs no target. */
export type AvailableAction = { readonly label: string; readonly sentence: string; readonly command: Command };

/**
 * The world's stage actions, its commands without required fields, and the recovery actions (heal, restart). Actions on
 * a single process are in that node's menu.
 */
export function getAvailableActions(world: World, view: WorldView): readonly AvailableAction[] {
  const onStage = world.actions.flatMap((action) => {
    const command = action.kind === 'press' ? action.command(view) : undefined;
    // These actions happen immediately, so a button that waits for its moment is left out.
    if (action.kind !== 'press' || action.wait || command === undefined) return [];
    return [{ label: action.getCurrentLabel?.(view) ?? action.label, sentence: action.sentence, command }];
  });
  const untargeted = world.commands
    .filter(({ fields }) => fields.every(({ optional }) => optional))
    .map(({ do: verb, label, sentence }) => ({ label, sentence, command: { do: verb } }))
    .filter(({ command }) => hasEffect(world, view, command));
  const isPartitioned = view.rules().some(({ kind }) => kind === 'partition');
  const crashed = view.addresses().filter((address) => view.process(address)?.status === 'crashed');
  const all = [
    ...onStage,
    ...untargeted,
    ...(isPartitioned
      ? [{ label: 'Heal the network', sentence: 'Ends all network partitions.', command: { do: 'heal' } }]
      : []),
    ...crashed.map((address) => ({
      label: `Restart ${withDisplayNames(world, address)}`,
      sentence: `${withDisplayNamesCapitalised(world, address)} starts again with the data on its disk.`,
      command: { do: 'restart', target: address },
    })),
  ];
  const isFirst = ({ command }: AvailableAction, index: number) =>
    all.findIndex((other) => JSON.stringify(other.command) === JSON.stringify(command)) === index;
  return all.filter(isFirst);
}
