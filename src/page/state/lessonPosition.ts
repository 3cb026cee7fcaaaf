import { useMemo, useSyncExternalStore } from 'react';
import { createStore } from 'zustand/vanilla';

/** Prefixes the id of a user-written lesson for the notes and for participants. No built-in lesson has it. */
const PREFIX = 'own-';
export const toCustomLessonId = (key: string): string => `${PREFIX}${key}`;
export const isCustomLessonId = (id: string): boolean => id.startsWith(PREFIX);

/** Whether a stored lesson is the user's own, and not one from a link, from the site or from a presenter. */
export const isOwnLessonKey = (key: string): boolean => !key.startsWith('link-');

/** A position in a user-written lesson. It lives in `history.state`, so that reload and *Back* restore it. */
export type LessonPosition = {
  readonly key: string;
  /** The card that the editor selects. Its first step is played, unless the entry names a step. */
  readonly card?: number | undefined;
};

export function getLessonPosition(): LessonPosition | undefined {
  const position: unknown = history.state?.lesson;
  return typeof (position as LessonPosition)?.key === 'string' ? (position as LessonPosition) : undefined;
}

/** Counts writes, because `history.replaceState` fires no event. */
const revisionStore = createStore(() => ({ revision: 0 }));

function updateHistoryState(update: object): void {
  history.replaceState({ ...history.state, ...update }, '');
  revisionStore.setState(({ revision }) => ({ revision: revision + 1 }));
}

export function setLessonPosition(lesson: LessonPosition | undefined): void {
  updateHistoryState({ lesson });
}

/** The step that the user has moved to. A link names its step in the URL instead. */
export type StepState = {
  readonly id: string;
  /** The user has come back from an optional step, so this one opens at its verdict. */
  readonly isReturn?: boolean;
  /** The user has gone on from the step's text to its bet or its answer, so a reload does too. */
  readonly isPastText?: boolean;
  /** The step's exercise or table has opened this entry's run, so it belongs to the step. */
  readonly isOwnRun?: boolean;
  /** The user has asked to be shown how a goal is met, so its preset plays without a bet. */
  readonly isSolution?: boolean;
  /** The step's shift of *On call* fills the window. */
  readonly isShiftOpen?: boolean;
  /** The projector has gone on from the shift to the closing screen. */
  readonly isClosing?: boolean;
  /** The participant followed the presenter until they opened that shift. */
  readonly wasFollowing?: boolean;
  /** The options of a choice whose verdicts the user has seen. */
  readonly tried?: readonly number[] | undefined;
  /** The user has opened the result of a choice's option. */
  readonly isAtVerdict?: boolean;
  /** The id of the level that the user has gone to in a step with a program. */
  readonly level?: string;
};

/** What a history entry knows about its lesson, besides its URL. */
export type LessonState = { readonly lesson?: LessonPosition | undefined; readonly step?: StepState | undefined };

const getStepState = (): StepState | undefined =>
  typeof history.state?.step?.id === 'string' ? history.state.step : undefined;

export const getLessonState = (): LessonState => ({ lesson: getLessonPosition(), step: getStepState() });

export function setLessonState({ lesson, step }: LessonState): void {
  updateHistoryState({ lesson, step });
}

export function updateStepState(id: string, changes: Omit<StepState, 'id'>): void {
  updateHistoryState({ step: { ...getStepState(), id, ...changes } });
}

export const setPastStepText = (id: string, isPastText: boolean): void => updateStepState(id, { isPastText });

export function useStepState(): StepState | undefined {
  const json = useSyncExternalStore(subscribeToLessonPosition, () => JSON.stringify(getStepState()));
  return useMemo(() => json && JSON.parse(json), [json]);
}

/** Marks the current history entry as a participant's run, which the presenter shows in the middle of a lesson. */
export function markParticipantRun(): void {
  updateHistoryState({ isParticipantRun: true });
}

export const useIsParticipantRun = (): boolean =>
  useSyncExternalStore(subscribeToLessonPosition, () => history.state?.isParticipantRun === true);

/** Marks the current history entry as one that a lesson has led to, so that Back returns to the lesson. */
export function markLessonDetour(): void {
  updateHistoryState({ isLessonDetour: true });
}

/** How many history entries back the lesson is, on a detour. */
export const getDetourDepth = (): number => history.state?.detourDepth ?? 1;

/** The state for a new history entry that continues the current one's detour, if it is one. */
export const getNextDetourState = (): object =>
  history.state?.isLessonDetour ? { isLessonDetour: true, detourDepth: getDetourDepth() + 1 } : {};

export const useIsLessonDetour = (): boolean =>
  useSyncExternalStore(subscribeToLessonPosition, () => history.state?.isLessonDetour === true);

function subscribeToLessonPosition(listener: () => void): () => void {
  const unsubscribe = revisionStore.subscribe(listener);
  window.addEventListener('popstate', listener);
  return () => {
    unsubscribe();
    window.removeEventListener('popstate', listener);
  };
}

/** Compared as JSON, because `history.state` is cloned on every write. */
const getSnapshot = () => JSON.stringify(getLessonPosition());

export function useLessonPosition(): LessonPosition | undefined {
  const json = useSyncExternalStore(subscribeToLessonPosition, getSnapshot);
  return useMemo(() => json && JSON.parse(json), [json]);
}

/** Undefined if the lesson is only open in the editor: then the entry has neither a card nor a step. */
export function usePlayedCustomLesson(): LessonPosition | undefined {
  const position = useLessonPosition();
  return (useStepState() ?? position?.card) === undefined ? undefined : position;
}
