import { getItemHue } from '#engine/scene/parts/hue.ts';
import type { LegendEntry } from '#engine/scene/scene.ts';

/** In a tight layout, a job travels as a dot in its own hue. */
export const getJobDotEntry = (noun: string): LegendEntry => ({
  label: `${noun} (any colour)`,
  symbol: { kind: 'message', appearance: { form: 'dot', hue: getItemHue(1) } },
  rank: 1,
  isTightOnly: true,
});

export const REPLY: LegendEntry = {
  label: 'reply',
  symbol: { kind: 'message', appearance: { form: 'dot', isHollow: true } },
  rank: 1,
};
