import type { Scenario } from './types.ts';

export type PlaygroundId = `sandbox-${string}`;

export const isPlaygroundId = (preset: string | undefined): boolean => preset?.startsWith('sandbox-') === true;

/** Whether this is the preset of a playground's set-up, which has no script and no question. */
export const isPlaygroundPreset = ({ preset, compare }: Scenario): boolean =>
  isPlaygroundId(preset) && compare === undefined;
