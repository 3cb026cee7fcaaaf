import { createContext } from 'react';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';

export type PlayedCustomLesson = {
  /** Its key in this browser's storage. */
  readonly key: string;
  readonly lang: string | undefined;
  readonly content: WorkshopContent;
};

/** The custom lesson that a take-home is saved from, even at a workshop's recap that the lesson has imported. */
export const CustomLessonContext = createContext<PlayedCustomLesson | undefined>(undefined);
