import { create } from 'zustand';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { migrateProjectorState } from '../../state/migrations/projectorPosition.ts';
import { type LessonClock, NO_CLOCK } from './lessonClock.ts';
import type { Interlude } from './notesProtocol.ts';

/** Kept in `sessionStorage`: per tab, and restored after a reload. */
type StoredState = {
  /** The id by which the notes window finds this tab. */
  readonly tab: string;
  readonly clock: LessonClock;
  /** The joining screen covers the lesson, so its clock waits. */
  readonly isJoining: boolean;
};

/** What the notes and the participants need from the projector's lesson, besides its position. */
export type ProjectedLesson = {
  readonly lesson: Lesson;
  readonly interlude: Interlude | undefined;
  readonly goTo: (step: string) => void;
};

const STORAGE_KEY = 'lockstep.projected';

const createTabId = (): string => Math.random().toString(36).slice(2, 10);

function loadState(): StoredState {
  try {
    const {
      tab,
      clock = NO_CLOCK,
      isJoining,
    } = migrateProjectorState(JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? ''));
    return { tab, clock, isJoining: isJoining === true };
  } catch {
    return { tab: createTabId(), clock: NO_CLOCK, isJoining: false };
  }
}

const useProjectorStore = create<StoredState & { readonly projected?: ProjectedLesson | undefined }>(loadState);

useProjectorStore.subscribe(({ tab, clock, isJoining }) => {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify({ tab, clock, isJoining } satisfies StoredState));
  } catch {
    // Without storage, a reload resets the clock.
  }
});

export const subscribeToProjector = (listener: () => void): (() => void) => useProjectorStore.subscribe(listener);

export const getTabId = (): string => useProjectorStore.getState().tab;

export const renewTabId = (): void => useProjectorStore.setState({ tab: createTabId() });

export const getLessonClock = (): LessonClock => useProjectorStore.getState().clock;

export const useLessonClock = (): LessonClock => useProjectorStore((state) => state.clock);

export function setLessonClock(clock: LessonClock): void {
  if (clock !== getLessonClock()) useProjectorStore.setState({ clock });
}

export const useIsJoining = (): boolean => useProjectorStore((state) => state.isJoining);

export const setJoining = (isJoining: boolean): void => useProjectorStore.setState({ isJoining });

/** Shows the joining screen, after which the clock starts from zero. */
export const startJoining = (): void => useProjectorStore.setState({ isJoining: true, clock: NO_CLOCK });

export const getProjectedLesson = (): ProjectedLesson | undefined => useProjectorStore.getState().projected;

export const setProjectedLesson = (projected: ProjectedLesson | undefined): void =>
  useProjectorStore.setState({ projected });
