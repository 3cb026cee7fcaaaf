import type { Command, Micros } from '#engine/simulation/kernel/types.ts';
import { type FixRow, isSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { formatCommand } from '#engine/simulation/scenarios/formatCommand.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { TimelineMark } from '#runs/playback/types.ts';

/** A label on the track. Positions are fractions of the track's width. */
export type TrackLabel = { readonly text: string; readonly from: number; readonly to: number };

type Track = {
  readonly world: World;
  readonly fixes: readonly FixRow[];
  readonly untilMicros: Micros;
  /** As a fraction of the track. */
  readonly playhead: number;
  /** The fraction of the track that a label takes. */
  readonly measure: (text: string) => number;
};

export const isCrossed = ({ from, to }: TrackLabel, playhead: number): boolean => from < playhead && playhead < to;

/** Names the user's latest gesture, if the name fits and the playhead doesn't cross it. */
export function findActionLabel(marks: readonly TimelineMark[], track: Track): TrackLabel | undefined {
  const own = marks.filter((mark) => mark.own);
  const latestMicros = own.at(-1)?.atMicros;
  if (latestMicros === undefined) return undefined;
  const commands = own.filter(({ atMicros }) => atMicros === latestMicros).map(({ command }) => command);
  const text = nameGesture(commands, track);
  const marker = latestMicros / track.untilMicros;
  // The playhead pushes the name at first, so that it shows when the user acts. Any further from its marker, it would
  // read as an action that is still to come.
  const isPushed = marker < track.playhead && track.playhead < marker + track.measure('   ');
  const from = isPushed ? track.playhead : marker;
  const label = { text, from, to: from + track.measure(text) };
  return label.to <= 1 && !isCrossed(label, track.playhead) ? label : undefined;
}

/** A fix sets several parameters, and the user knows it by its own label. */
export function nameGesture(commands: readonly Command[], { world, fixes }: Pick<Track, 'world' | 'fixes'>): string {
  const isIssued = ([parameter, value]: [string, unknown]) =>
    commands.some((command) => command.parameter === parameter && command.value === value);
  for (const row of fixes) {
    const chosen = row.options.find(({ values }) => Object.entries(values).every(isIssued));
    if (chosen !== undefined)
      return applyTerms(world, `${row.label}: ${isSwitch(row) ? chosen.label.toLowerCase() : chosen.label}`);
  }
  return formatCommand(commands[0]!, world);
}
