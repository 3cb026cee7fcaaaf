import type { StageAction } from './types.ts';

/** The message loss slider, shared by the worlds whose processes must agree over a network. */
export const messageLossSlider = {
  id: 'messages-lost',
  kind: 'parameter',
  label: 'Messages lost',
  shortLabel: 'Lost',
  icon: 'lose',
  sentence: 'How likely a message is lost on its way.',
  parameter: 'messageLossProbability',
} as const satisfies StageAction;
