import type { Command, Fact, Message, Parameters } from '#engine/simulation/kernel/types.ts';
import { typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import type { Action, Delay, Guard } from '#engine/simulation/machines/types.ts';

const wrappers = typedMachine<{
  data: object;
  params: Parameters;
  receives: Message;
  sends: Message;
  facts: Fact;
  commands: Command;
  timers: string;
  disk: unknown;
}>();

/* Inline implementations for machines that test the interpreter itself, and so have no `setup()`. */

export const act = <D>(action: Action<D>) => wrappers.action(action as never) as never;
export const when = <D>(guard: Guard<D>) =>
  wrappers.guard(guard as never) as (args: { context: unknown; event: unknown }) => boolean;
export const delay = <D>(getMs: Delay<D>) => wrappers.delay(getMs as never);
