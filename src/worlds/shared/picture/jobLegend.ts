import type { LegendEntry } from '../../../scene/scene.ts';

export const POISON: LegendEntry = {
  label: 'poison message',
  symbol: { kind: 'path', d: 'M0 -7a7 7 0 1 0 .1 0M-2 -2L2 2M2 -2L-2 2', colour: 'var(--state-failed)' },
  rank: 4,
};

export const REPLY: LegendEntry = {
  label: 'reply',
  symbol: { kind: 'message', appearance: { form: 'dot', isHollow: true } },
  rank: 1,
};
