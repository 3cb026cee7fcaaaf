import type { Address, Json, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { CallOutcome, Notice, PendingCall, ProgramExit } from '#engine/simulation/programs/protocol.ts';
import type { CallNote, Harm, Library } from '#worlds/common/programs/program.ts';

/** A call of the program, or something that happened to its process. Everything in it is read from the trace. */
export type CallRow = {
  readonly kind: 'call' | 'notice' | 'log' | 'killed' | 'frozen' | 'exited' | 'event';
  readonly process: Address;
  /** Its place in time. A call that waits for its subject, such as `receive`, has the time at which it got one. */
  atMicros: Micros;
  readonly startMicros: Micros;
  /** For a call without an outcome, when its process or the run ended. */
  endMicros: Micros;
  /** The call's name, the logged text, the event, or the error that ended the program. */
  readonly text: string;
  readonly args?: readonly Json[];
  /** For a fault, the lines in which the process waited. */
  readonly lines: readonly number[];
  subjects: readonly string[];
  outcome?: CallOutcome;
  /** A call's entry in the trace. */
  readonly entryId?: number;
  readonly note?: CallNote;
  /** The program's own wording of the call. */
  notice?: Notice | undefined;
  /** For a call in a helper function, the line that called the helper. */
  readonly caller?: number | undefined;
  readonly isRoutine?: boolean | undefined;
};

/** What to show evidence for: a harm, the user's own fault, or a job or process that they have selected. */
export type EvidenceQuery = Omit<Harm, 'sentence'> & {
  /** Leaves out what had ended before this time. */
  readonly fromMicros?: Micros;
  /** A kill or a freeze. The evidence is what follows from it. */
  readonly fault?: CallRow | undefined;
};

type RunningProcess = { readonly waiting: Map<number, CallRow>; lastEnded?: CallRow; freeze?: CallRow | undefined };

function createRow(kind: CallRow['kind'], process: Address, atMicros: Micros, fields: Partial<CallRow>): CallRow {
  return {
    kind,
    process,
    atMicros,
    startMicros: atMicros,
    endMicros: atMicros,
    text: '',
    lines: [],
    subjects: [],
    ...fields,
  };
}

const byTime = (a: CallRow, b: CallRow): number => a.atMicros - b.atMicros;

export const isSleep = ({ kind, text }: CallRow): boolean => kind === 'call' && text === 'sleep';

/** Lines with real calls come before those of timers. */
function locate({ waiting }: RunningProcess): Pick<CallRow, 'lines' | 'subjects'> {
  const calls = [...waiting.values()].sort((a, b) => Number(isSleep(a)) - Number(isSleep(b)));
  return { lines: [...new Set(calls.flatMap((row) => row.lines))], subjects: calls.flatMap((row) => row.subjects) };
}

function endOpenRows({ waiting, freeze }: RunningProcess, atMicros: Micros): void {
  for (const row of waiting.values()) row.endMicros = atMicros;
  if (freeze !== undefined) freeze.endMicros = atMicros;
}

/** All rows of a run, in the order of time. */
export function listCalls(entries: readonly TraceEntry[], library?: Library): readonly CallRow[] {
  // A program with a library is stopped between its handlers, so no line has a part in that.
  const locateFault = (process: RunningProcess) => (library ? {} : locate(process));
  const rows: CallRow[] = [];
  const processes = new Map<Address, RunningProcess>();
  for (const { id: entryId, kind, address, atMicros, data } of entries) {
    const isFromProgram = kind === 'programCalled' || kind === 'programExited';
    if (isFromProgram && !processes.has(address)) processes.set(address, { waiting: new Map() });
    const process = processes.get(address);
    if (process === undefined) continue;
    const add = (rowKind: CallRow['kind'], fields: Partial<CallRow>): CallRow => {
      const row = createRow(rowKind, address, atMicros, fields);
      rows.push(row);
      return row;
    };
    switch (kind) {
      case 'programCalled': {
        const call = data as PendingCall & Pick<CallRow, 'notice'>;
        const { id, name, args, line, caller, subject, notice } = call;
        const isRoutine = library?.routineCalls.includes(name);
        const place = {
          lines: line ? [line] : [],
          caller,
          isRoutine,
          subjects: subject === undefined ? [] : [subject],
        };
        if (name === 'log') add('log', { ...place, text: typeof args[0] === 'string' ? args[0] : '' });
        else if (notice !== undefined) add('notice', { ...place, text: name, notice, entryId });
        else
          process.waiting.set(
            id,
            add('call', { ...place, text: name, args, entryId, notice: library?.describeCall(call) }),
          );
        break;
      }
      case 'programResumed': {
        const { id, subject, value, error } = data as PendingCall & CallOutcome;
        const row = process.waiting.get(id)!;
        row.endMicros = atMicros;
        row.outcome = { value, error };
        row.notice = library?.describeCall(data as PendingCall, value);
        if (subject !== undefined && row.subjects.length === 0) {
          row.subjects = [subject];
          row.atMicros = atMicros;
        }
        process.waiting.delete(id);
        process.lastEnded = row;
        break;
      }
      case 'programExited': {
        const { error = '', line } = data as ProgramExit;
        const subjects = [...(process.lastEnded?.subjects ?? []), ...locate(process).subjects];
        add('exited', { text: error, lines: line ? [line] : [], subjects });
        endOpenRows(process, atMicros);
        processes.delete(address);
        break;
      }
      case 'crashed':
        add('killed', locateFault(process));
        endOpenRows(process, atMicros);
        processes.delete(address);
        break;
      case 'paused':
        process.freeze ??= add('frozen', locateFault(process));
        break;
      case 'resumed':
        if (process.freeze !== undefined) process.freeze.endMicros = atMicros;
        process.freeze = undefined;
    }
  }
  for (const process of processes.values()) endOpenRows(process, entries.at(-1)!.atMicros);
  return rows.sort(byTime);
}

export const isFault = ({ kind }: CallRow): boolean => kind === 'killed' || kind === 'frozen' || kind === 'exited';

/** The stopped process's own rows, and the others' calls about its jobs or about no job, such as for a lease. */
function followsFrom(fault: CallRow, row: CallRow): boolean {
  if (row.process === fault.process) return true;
  if (row.atMicros < fault.atMicros) return false;
  return isFault(row) || row.subjects.length === 0 || row.subjects.some((subject) => fault.subjects.includes(subject));
}

function matches(row: CallRow, { subject, processes, related, fault, fromMicros }: EvidenceQuery): boolean {
  if (row.note?.isMarked) return true;
  if (row.isRoutine && fromMicros !== undefined) return false;
  if (fault !== undefined) return followsFrom(fault, row);
  const isOfProcess = processes?.includes(row.process) ?? true;
  if (subject === undefined ? isOfProcess : row.subjects.includes(subject)) return true;
  if (related === undefined || !isOfProcess || row.endMicros < related.fromMicros) return false;
  return isFault(row) || (row.kind === 'call' && related.names.includes(row.text));
}

function withNote(row: CallRow, { notes }: EvidenceQuery): CallRow {
  const note = notes?.find(({ entryId }) => entryId === row.entryId);
  return note === undefined ? row : { ...row, note };
}

/** The rows that led to a harm, in the order of time. */
export function selectEvidence(rows: readonly CallRow[], query: EvidenceQuery): readonly CallRow[] {
  const past = rows
    .filter((row) => row.atMicros <= query.atMicros && row.endMicros >= (query.fromMicros ?? 0))
    .map((row) => withNote(row, query));
  const matching = new Set(past.filter((row) => matches(row, query)));
  // A program that is down touches nothing, so without any calls its latest exit is the evidence.
  const isUntouched = matching.size === 0 && query.processes === undefined;
  const exit = past.findLast((row) => row.kind === 'exited' && (isUntouched || matching.has(row)));
  const threwAtExit = (row: CallRow): boolean =>
    row.process === exit?.process && row.endMicros === exit.atMicros && row.outcome?.error !== undefined;
  const events = (query.events ?? [])
    .filter(({ atMicros }) => atMicros <= query.atMicros)
    .map(({ process, atMicros, text }) => createRow('event', process, atMicros, { text }));
  return [...past.filter((row) => matching.has(row) || row === exit || threwAtExit(row)), ...events].sort(byTime);
}
