import type { TimelineMark } from '../../../playback/types.ts';
import type { Command, Micros } from '../../../simulation/kernel/types.ts';
import { type FixRow, isSwitch } from '../../../simulation/scenarios/fixRows.ts';
import { formatCommand } from '../../../simulation/scenarios/formatCommand.ts';
import type { World } from '../../../simulation/scenarios/types.ts';

/** A label on the track. Positions are fractions of the track's width. */
export type TrackLabel = { readonly text: string; readonly from: number; readonly to: number };

type Track = {
  readonly world: World;
  readonly fixes: readonly FixRow[];
  readonly untilMicros: Micros;
  /** The fraction of the track that a label takes. */
  readonly measure: (text: string) => number;
};

/** Names each of the user's gestures, if the name ends before the next gesture and the track's end. */
export function layoutActionLabels(marks: readonly TimelineMark[], track: Track): readonly TrackLabel[] {
  const gestures = new Map<number, readonly Command[]>();
  for (const { atMicros, command } of marks.filter(({ own }) => own)) {
    const from = atMicros / track.untilMicros;
    gestures.set(from, [...(gestures.get(from) ?? []), command]);
  }
  return [...gestures]
    .map(([from, commands]) => {
      const text = nameGesture(commands, track);
      return { text, from, to: from + track.measure(text) };
    })
    .filter(({ to }, index, all) => to <= (all[index + 1]?.from ?? 1));
}

/** A fix sets several parameters, and the user knows it by its own label. */
function nameGesture(commands: readonly Command[], { world, fixes }: Track): string {
  const isIssued = ([parameter, value]: [string, unknown]) =>
    commands.some((command) => command.parameter === parameter && command.value === value);
  for (const row of fixes) {
    const chosen = row.options.find(({ values }) => Object.entries(values).every(isIssued));
    if (chosen !== undefined) return `${row.label}: ${isSwitch(row) ? chosen.label.toLowerCase() : chosen.label}`;
  }
  return formatCommand(commands[0]!, world);
}
