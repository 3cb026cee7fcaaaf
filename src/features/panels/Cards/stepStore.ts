import { create } from 'zustand';
import type { Address } from '../../../simulation/kernel/types.ts';

/** The step at the playhead, for the caption and the views that mark it. */
type ShownStep = {
  readonly event: number;
  readonly text: string;
  readonly address: Address | undefined;
  /** The messages that came in and went out. */
  readonly messageIds: readonly number[];
};

type StepState = {
  readonly shown?: ShownStep | undefined;
  /** *Step* also stops at heartbeats, timers and retries. */
  readonly includesRoutine?: boolean;
  /** A step would give away the answer, and its card would cover the question. */
  readonly isBetUnanswered?: boolean;
};

export const useStepStore = create<StepState>(() => ({}));
