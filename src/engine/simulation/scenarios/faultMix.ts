/** Each kind is also a script command. */
export const FAULT_KINDS = ['crash', 'pause', 'partition', 'cut', 'drop', 'slow', 'skew', 'outage'] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

/** Settings for random faults: their kinds, mean interval and maximum duration. */
export type FaultMix = { readonly kinds: readonly FaultKind[]; readonly everyMs: number; readonly longestMs: number };
