import type { AnyStateMachine } from 'xstate';
import type { Address, Env, Message, ProcessEvent } from '../kernel/types.ts';
import type { MachineEvent } from './acting.ts';

/** The name of a timer that stands for an `after` is this and the type of the event that XState would raise. */
export const AFTER = 'after:';

/**
 * Whether a machine's handlers read `event.message`: its `meta` says `takesWholeMessages`. Otherwise the message's fields are
 * copied into the event at every delivery, which reads well and costs more than most handlers.
 */
export function takesWholeMessages(machine: AnyStateMachine): boolean {
  return (machine.root.meta as { readonly takesWholeMessages?: boolean } | undefined)?.takesWholeMessages === true;
}

/** An event of the kernel as a machine hears it: by its own type, with its fields and the environment. */
export function machineEvent(event: ProcessEvent, env: Env, isMessageWhole: boolean): MachineEvent {
  switch (event.type) {
    case 'message':
      if (isMessageWhole) return { type: event.message.kind, from: event.from, env, message: event.message };
      return withFields(event.message.kind, event.message, event.from, env);
    case 'timer':
      return { type: getTimerEventType(event.name), name: event.name, env };
    case 'commanded':
      return { ...event.command, command: event.command, type: `command.${event.command.do}`, env };
    case 'parameterChanged':
      return { type: 'parameterChanged', name: event.name, env };
    default:
      return { type: event.type, env };
  }
}

const timerTypes = new Map<string, string>();

/** The event of a timer: `timer.answer` for `answer:12`, and what XState would raise for an `after`. Each is put together once. */
export function getTimerEventType(name: string): string {
  const isAfter = name.startsWith(AFTER);
  const end = isAfter ? -1 : name.indexOf(':');
  const kind = end < 0 ? name : name.slice(0, end);
  let type = timerTypes.get(kind);
  if (type === undefined) {
    type = isAfter ? name.slice(AFTER.length) : ['timer', kind].join('.');
    timerTypes.set(kind, type);
  }
  return type;
}

/**
 * The fields of a message beside our own. Ours are there first, since V8 is slow to copy objects of many shapes into an
 * empty one (measured: 2,800 ns against 120), and set again, since none of the message's may stand in their place.
 */
function withFields(type: string, message: Message, from: Address, env: Env): MachineEvent {
  const event = { type, from, env, ...message };
  event.type = type;
  event.from = from;
  event.env = env;
  return event;
}
