import type { Env, ProcessEvent } from '../kernel/types.ts';
import type { MachineEvent } from './types.ts';

/** The timer of an `after` transition is named by this prefix and the type of the event that XState would raise. */
export const AFTER_PREFIX = 'after:';

/** Converts an event of the kernel. Messages, timers and commands get an event type of their own. */
export function toMachineEvent(event: ProcessEvent, env: Env): MachineEvent {
  switch (event.type) {
    case 'message':
      return { type: event.message.kind, from: event.from, env, message: event.message };
    case 'timer':
      return { type: getTimerEventType(event.name), name: event.name, env };
    case 'commanded':
      return { type: `command.${event.command.do}`, command: event.command, env };
    case 'parameterChanged':
      return { type: 'parameterChanged', name: event.name, env };
    case 'leaveRequested':
      return { type: 'leaveRequested', isTerminated: event.isTerminated, env };
    default:
      return { type: event.type, env };
  }
}

const timerEventTypeCache = new Map<string, string>();

/** `timer.answer` for the timer `answer:12`; for an `after`, the type that XState would raise. */
export function getTimerEventType(name: string): string {
  const isAfter = name.startsWith(AFTER_PREFIX);
  const end = isAfter ? -1 : name.indexOf(':');
  const kind = end < 0 ? name : name.slice(0, end);
  let type = timerEventTypeCache.get(kind);
  if (type === undefined) {
    type = isAfter ? name.slice(AFTER_PREFIX.length) : ['timer', kind].join('.');
    timerEventTypeCache.set(kind, type);
  }
  return type;
}
