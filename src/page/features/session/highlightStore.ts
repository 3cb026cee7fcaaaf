import { createStore } from 'zustand/vanilla';
import { getTextAboutSide } from '#engine/narration/comparison.ts';
import type { SideName } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from '#runs/playback/types.ts';

type HighlightState = {
  /** The caption on screen. */
  readonly caption: string | undefined;
  /** The selected step of an answer to "Why?", and the side of a comparison that it explains. */
  readonly step: { readonly text: string; readonly side: SideName } | undefined;
};

/** The sentences whose processes, jobs and partitions the stage highlights. */
export const highlightStore = createStore<HighlightState>(() => ({ caption: undefined, step: undefined }));

/** The text that a run's stage highlights the mentions of. A selected step takes precedence over the caption. */
export function getHighlightedText({ scenario: { compare }, side }: Pick<SessionState, 'scenario' | 'side'>): string {
  const { caption = '', step } = highlightStore.getState();
  if (step !== undefined) return step.side === side ? step.text : '';
  return compare === undefined ? caption : getTextAboutSide(caption, compare, side);
}
