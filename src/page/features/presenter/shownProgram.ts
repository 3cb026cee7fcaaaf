import { create } from 'zustand';
import type { SubmittedProgram } from '#runs/live-protocol/messages.ts';
import type { Session } from '#runs/playback/session.ts';
import { usePositionStore } from '../../state/positionStore.ts';

/** A copy of a submitted program, so that its author can't change what the trainer is about to run. */
export type ShownProgram = Pick<SubmittedProgram, 'failure' | 'link'> & {
  readonly programId: string;
  readonly author: string;
  readonly code: string;
  readonly passed: readonly string[];
};

/** It is in no URL, history entry or storage, so neither a reload nor *Back* brings it up. */
export const useShownProgram = create<(ShownProgram & { readonly step: string }) | undefined>(() => undefined);

let unsubscribes: readonly (() => void)[] = [];

/** Puts a program in the place of the projector's step, until another step or run opens. */
export function showProgram(session: Session, program: ShownProgram): void {
  const step = usePositionStore.getState().shown?.step;
  if (!step || session.getState().isPlayground) return;
  hideProgram();
  session.getState().pause();
  useShownProgram.setState({ ...program, step }, true);
  unsubscribes = [
    session.subscribe((state, before) => state.openCount !== before.openCount && hideProgram()),
    usePositionStore.subscribe(({ shown }) => shown?.step !== step && hideProgram()),
  ];
}

export function hideProgram(): void {
  for (const unsubscribe of unsubscribes) unsubscribe();
  useShownProgram.setState(undefined, true);
}
