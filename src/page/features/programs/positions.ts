import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { spellInLanguageOf } from '#runs/grader/programs/callSpelling.ts';
import { type CallRow, isFault } from '#runs/grader/programs/evidence.ts';
import { describeFault } from '#runs/grader/programs/evidenceCards.ts';
import { withFileNames } from '#runs/grader/programs/listing.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { LineMark } from '../exercises/lineMarks.ts';

/** A run can have tens of thousands of rows, and its faults are read in every frame. */
const faultsByRun = new WeakMap<readonly CallRow[], readonly CallRow[]>();

export function listFaults(rows: readonly CallRow[], code: string | undefined): readonly CallRow[] {
  if (!faultsByRun.has(rows)) faultsByRun.set(rows, spellInLanguageOf(code ?? '', rows.filter(isFault)));
  return faultsByRun.get(rows)!;
}

/** The faults that keep a process down or frozen at the moment in view, oldest first. */
export function getActiveFaults(
  { frame, viewMicros, scenario }: SessionState,
  rows: readonly CallRow[],
): readonly CallRow[] {
  const past = listFaults(rows, scenario.code).filter(({ atMicros }) => atMicros <= viewMicros);
  const latest = new Map(past.map((fault) => [fault.process, fault]));
  return past.filter(
    (fault) =>
      latest.get(fault.process) === fault &&
      frame.view.process(fault.process)?.status === (fault.kind === 'frozen' ? 'paused' : 'crashed'),
  );
}

function getMarkStatus(fault: CallRow | undefined): LineMark['status'] {
  if (fault === undefined) return 'waiting';
  if (fault.kind === 'killed' || fault.kind === 'frozen') return fault.kind;
  return fault.text === '' ? 'exited' : 'crashed';
}

/** Where each process is in the program at the moment in view. One that is down stays in the line in which it ended. */
export function getPositions(state: SessionState, rows: readonly CallRow[]): readonly LineMark[] {
  const { view } = state.frame;
  const faults = getActiveFaults(state, rows);
  return view.addresses().flatMap((address) => {
    const process = view.process(address)!;
    const name = withDisplayNamesCapitalised(state.world, address);
    const fault = faults.find((row) => row.process === address);
    const status = getMarkStatus(fault);
    const lines = fault?.lines ?? getPendingCalls(process)?.map(({ line }) => line);
    return [...new Set(lines)].map((line, index) => ({
      line,
      status,
      // The evidence and the caption name only the first line, too.
      note: fault && index === 0 ? `${status} here` : undefined,
      label: String(parseAddress(address).number ?? '•'),
      title: withFileNames(
        fault ? describeFault({ ...fault, lines: [line] }, name) : `${name} waits in line ${line}.`,
        state.scenario.code,
      ),
    }));
  });
}
