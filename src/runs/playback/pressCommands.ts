import type { Command, WorldView } from '#engine/simulation/kernel/types.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';

/** Empty if the button has no target. */
export function getPressCommands(button: PlaygroundButton, view: WorldView): readonly Command[] {
  const command = button.command(view);
  return command === undefined ? [] : [...(button.prepare?.(view) ?? []), command];
}
