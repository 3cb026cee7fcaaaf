import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { Selection, SessionState } from '#runs/playback/types.ts';

/** Returns a notice if a link selects a process that doesn't exist in the run. */
export function getMissingSelectionNotice({ world, frame }: SessionState, selection: Selection): string | undefined {
  if (selection.kind !== 'address' || frame.view.process(selection.id) !== undefined) return undefined;
  const name = withDisplayNamesCapitalised(world, selection.id);
  const { kind, number } = parseAddress(selection.id);
  if (number === undefined) return `${name} does not exist in this run.`;
  const count = frame.view.addresses().filter((address) => parseAddress(address).kind === kind).length;
  const countText = count === 0 ? 'there are none' : count === 1 ? 'there is only one' : `there are ${count}`;
  return `${name} does not exist in this run: ${countText}.`;
}
