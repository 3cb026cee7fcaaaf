import type { Command } from '#engine/simulation/kernel/types.ts';
import { type FixRow, setsRow } from '#engine/simulation/scenarios/fixRows.ts';
import { SAME_CHANGE_MS } from '#engine/simulation/scenarios/sliders.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { viewingToMicros } from './playground.ts';
import type { TimelineMark } from './types.ts';

/** A drag has the time of its first entry and the command of its last. `marks` are all its entries. */
export type MergedMark = TimelineMark & { readonly marks: readonly TimelineMark[] };

/** What a slider's commands have in common. Undefined for those of a button or a fix. */
function findSliderKey(command: Command, fixes: readonly FixRow[]): string | undefined {
  if (command.do === 'slow' || command.do === 'partition') return `${command.do} ${command.target}`;
  const isScalar = typeof command.value === 'number' || typeof command.value === 'string';
  const isSlider = command.do === 'set' && isScalar && !fixes.some((row) => setsRow(command, row));
  return isSlider ? String(command.parameter) : undefined;
}

/** A playground's marks, with one for each drag of a slider. */
export function mergeDrags(
  marks: readonly TimelineMark[],
  scenario: Pick<Scenario, 'speed'>,
  fixes: readonly FixRow[],
): readonly MergedMark[] {
  const maxGapMicros = viewingToMicros(scenario, SAME_CHANGE_MS);
  const groups: TimelineMark[][] = [];
  const latestBySlider = new Map<string | undefined, TimelineMark[]>();
  for (const mark of marks) {
    const key = findSliderKey(mark.command, fixes);
    const drag = key === undefined ? undefined : latestBySlider.get(key);
    if (drag && mark.atMicros - drag.at(-1)!.atMicros <= maxGapMicros) drag.push(mark);
    else {
      groups.push([mark]);
      latestBySlider.set(key, groups.at(-1)!);
    }
  }
  return groups.map((group) => ({ ...group.at(-1)!, atMicros: group[0]!.atMicros, marks: group }));
}
