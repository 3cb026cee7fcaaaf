import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import type { Poll } from '#runs/live-protocol/messages.ts';

type ShownPoll = { readonly poll?: Poll | undefined; readonly tried?: readonly number[] | undefined };

/** The goal or choice that this page's panel shows. The projector sends it to its notes and to the participants. */
export const usePollStore = create<ShownPoll>(() => ({}));

/** Announces a poll while the calling component is mounted. Both arguments must keep their identity between renders. */
export function useShownPoll(poll: Poll | undefined, tried?: readonly number[]): void {
  useLayoutEffect(() => usePollStore.setState({ poll, tried }), [poll, tried]);
  useLayoutEffect(() => () => usePollStore.setState({ poll: undefined, tried: undefined }), []);
}
