import type { CallRow } from '../../grader/programs/evidence.ts';
import type { SessionState } from '../../playback/types.ts';
import { parseAddress } from '../../simulation/kernel/addresses.ts';
import { getPendingCalls } from '../../simulation/programs/protocol.ts';
import { withDisplayNamesCapitalised } from '../../simulation/scenarios/names.ts';
import type { LineMark } from '../exercises/lineMarks.ts';

/** Where each process is in the program at the moment in view. One that is down stays in the line in which it ended. */
export function getPositions(
  { frame: { view }, world, viewMicros }: SessionState,
  rows: readonly CallRow[],
): readonly LineMark[] {
  return view.addresses().flatMap((address) => {
    const process = view.process(address)!;
    const { status } = process;
    const last =
      status === 'crashed' ? rows.findLast((row) => row.process === address && row.atMicros <= viewMicros) : undefined;
    const lines = last?.lines ?? getPendingCalls(process)?.map(({ line }) => line);
    const verb = { up: 'waits', paused: 'is frozen', crashed: last?.kind === 'exited' ? 'crashed' : 'was killed' }[
      status
    ];
    return [...new Set(lines)].map((line) => ({
      line,
      status,
      label: String(parseAddress(address).number ?? '•'),
      title: `${withDisplayNamesCapitalised(world, address)} ${verb} in line ${line}.`,
    }));
  });
}
