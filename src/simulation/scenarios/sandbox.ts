import type { Scenario } from './types.ts';

export const isSandboxPreset = (preset: string | undefined): boolean => preset?.startsWith('sandbox-') === true;

/** Whether this is a world's system for free play, which the page calls a playground. It has no script and no question. */
export const isSandbox = ({ preset, compare }: Scenario): boolean => isSandboxPreset(preset) && compare === undefined;
