import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import type { Address } from '#engine/simulation/kernel/types.ts';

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
  /** The open card has the step's sentence, so the caption leaves it out. */
  readonly isOnCard?: boolean;
  /** *Step* also stops at heartbeats, timers and retries. */
  readonly includesRoutine?: boolean;
  /** A step would give away the answer, and its card would cover the question. */
  readonly isBetUnanswered?: boolean;
};

export const useStepStore = create<StepState>(() => ({}));

/** For a card that has the step's sentence, as long as `isOnCard` holds. */
export function useStepOnCard(isOnCard: boolean): void {
  useLayoutEffect(() => {
    useStepStore.setState({ isOnCard });
    return () => useStepStore.setState({ isOnCard: false });
  }, [isOnCard]);
}
