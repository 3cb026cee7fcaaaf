import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import type { Evidence } from '#engine/scene/result/evidence.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';

export type StepEvidence = {
  readonly evidence: Evidence;
  /** The verdict's moment, from which the evidence's title is true. Undefined while the run has no verdict. */
  readonly decidedAtMicros: Micros | undefined;
};

/** The evidence for a goal's run or a wrong fix. Those differ from their preset, so the Result view can't look it up. */
export const useEvidenceStore = create<{ readonly fromStep: StepEvidence | undefined }>(() => ({
  fromStep: undefined,
}));

/** Gives the Result view this evidence while the caller is mounted. */
export function useStepEvidence(evidence: Evidence | undefined, decidedAtMicros: Micros | undefined): void {
  useLayoutEffect(() => {
    if (evidence === undefined) return;
    useEvidenceStore.setState({ fromStep: { evidence, decidedAtMicros } });
    return () => useEvidenceStore.setState({ fromStep: undefined });
  }, [evidence, decidedAtMicros]);
}
