import type { PendingCall } from '../simulation/programs/protocol.ts';
import { describeTimer, type FactTable, type KindNotes, type NoteContext, type Sentences } from './processNotes.ts';

/** The notes of a process that runs a learner's program. That may do anything, so no built-in sentence applies. */
export function createProgramNotes(builtIn: KindNotes, calls: readonly PendingCall[]): KindNotes {
  return {
    ...builtIn,
    getPurpose: () => 'It runs your program. This card shows only what the program’s calls reveal.',
    readMemory: (data, context) => ({
      facts: { ...builtIn.readProgram?.(data, context), 'Calls in flight': calls.length },
      table: calls.length > 1 ? tabulateCalls(calls) : undefined,
    }),
    describeNow: (_, context) => describeCalls(calls, context),
  };
}

const formatCall = ({ name, line }: PendingCall): string => (line > 0 ? `${name} on line ${line}` : name);

function tabulateCalls(calls: readonly PendingCall[]): FactTable {
  const counts = new Map<string, number>();
  for (const label of calls.map(formatCall)) counts.set(label, (counts.get(label) ?? 0) + 1);
  return { title: 'Call', rows: [...counts].map(([label, count]) => ({ label, cells: { 'In flight': count } })) };
}

function describeCalls(calls: readonly PendingCall[], context: NoteContext): Sentences {
  const [oldest] = calls;
  if (oldest === undefined) return ['It isn’t waiting for any call.'];
  const call = formatCall(oldest) + (oldest.subject === undefined ? '' : ` (${oldest.subject})`);
  return [
    calls.length === 1 ? `It’s waiting for ${call}.` : `It’s waiting for ${calls.length} calls. The oldest is ${call}.`,
    oldest.name === 'sleep' && describeTimer(context, `call:${oldest.id}`, (when) => `That sleep ends ${when}.`),
  ];
}
