import { create } from 'zustand';
import type { Plan } from '#engine/curriculum/plan.ts';
import type { Position } from '#engine/curriculum/step.ts';

/** A position with its lesson and stage. Outside a lesson, only `phase` is not empty. */
export type LessonPlace = Position & {
  readonly lesson: string;
  readonly stage: string;
  readonly plan?: Plan | undefined;
};

type Places = {
  /** What this page's panel shows. The projector sends it to its notes and to the participants. */
  readonly shown: LessonPlace | undefined;
  /** What the projector's panel shows, on a participant's page. */
  readonly presented: Position | undefined;
  /** When the verdict in the panel appeared, by `performance.now()`. */
  readonly verdictShownAtMs?: number | undefined;
};

export const usePositionStore = create<Places>(() => ({ shown: undefined, presented: undefined }));

export const setShownPlace = (shown: LessonPlace | undefined): void => usePositionStore.setState({ shown });

export const setPresentedPosition = (presented: Position | undefined): void => usePositionStore.setState({ presented });
