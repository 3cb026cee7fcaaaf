import type { Rule } from '../simulation/kernel/types.ts';
import { connects } from './cuts.ts';
import type { DrawnLink } from './layout.ts';
import type { LegendEntry, Sprite } from './scene.ts';

const FAILED = 'var(--state-failed)';
const CUT: LegendEntry = { label: 'cut link', symbol: { kind: 'path', d: 'M-3 -6V6M3 -6V6', colour: FAILED }, rank: 5 };
const ONE_WAY: LegendEntry = {
  label: 'works one way only',
  symbol: { kind: 'path', d: 'M-2 -5L4 0L-2 5', colour: 'var(--state-working)' },
  rank: 5,
};
const SLOW: LegendEntry = {
  label: 'slow link',
  symbol: { kind: 'path', d: 'M-8 0h2m5 0h2m5 0h2', colour: 'var(--state-delayed)' },
  rank: 5,
};
const LOST: LegendEntry = {
  label: 'lost message',
  symbol: { kind: 'path', d: 'M-4 -4L4 4M4 -4L-4 4', colour: FAILED },
  rank: 5,
};

/** The legend's entries for the faults that are drawn on links. */
export function getLinkLegend(
  links: readonly DrawnLink[],
  rules: readonly Rule[],
  sprites: readonly Sprite[],
): readonly LegendEntry[] {
  const entries = links.flatMap(({ from, to, cut }) => {
    if (cut !== undefined) return cut.openDirection === 0 ? CUT : ONE_WAY;
    return rules.some((rule) => rule.kind === 'slowLink' && connects(rule, from, to)) ? SLOW : [];
  });
  // A lost job is drawn as a torn card instead.
  const hasCross = sprites.some(({ kind, appearance }) => kind === 'lost' && appearance.job === undefined);
  return hasCross ? [...entries, LOST] : entries;
}
