import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { CallOutcome, ProgramExit } from '#engine/simulation/programs/protocol.ts';

/** `uncaught` names a call's error that ended the program. Without it, the program returned, exited or threw its own. */
type Exit = Pick<TraceEntry, 'id' | 'address'> & { readonly uncaught: string | undefined };

/** Tells a deliberate exit from a missing `catch`, which no pattern may take the credit for. */
export function listExits(entries: readonly TraceEntry[]): readonly Exit[] {
  const thrownNames = new Set<string>();
  const exits: Exit[] = [];
  for (const { id, kind, address, data } of entries) {
    const thrown = kind === 'programResumed' ? (data as CallOutcome).error : undefined;
    if (thrown !== undefined) thrownNames.add(thrown.name);
    if (kind !== 'programExited') continue;
    const { error = '' } = data as ProgramExit;
    exits.push({ id, address, uncaught: [...thrownNames].find((name) => error.startsWith(name)) });
  }
  return exits;
}
