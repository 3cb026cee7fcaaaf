import type { Command, WorldView } from '../../simulation/kernel/types.ts';
import type { PlaygroundButton } from '../../worlds/shared/picture/setup.ts';

/** Empty if the button has no target. */
export function getPressCommands(button: PlaygroundButton, view: WorldView): readonly Command[] {
  const command = button.command(view);
  return command === undefined ? [] : [...(button.prepare?.(view) ?? []), command];
}
