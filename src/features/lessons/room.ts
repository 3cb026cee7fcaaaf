import { type ComponentType, createContext, type ReactNode, useContext } from 'react';
import type { Challenge } from '../../curriculum/challenge.ts';
import type { CardAnalysis, CardRun, LessonContent } from '../../curriculum/lesson.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';

export type TextFieldProps = { readonly id: string; readonly children?: ReactNode };
export type ExerciseProps = {
  readonly id: string;
  /** The same matter with sliders; `children` are the words beside them. */
  readonly challenge?: Challenge | undefined;
  readonly children?: ReactNode;
};

/** What a card has beside words. The page has it all; the notes name what only the page can do. */
export type CardParts = {
  readonly Open: ComponentType<{ readonly run: CardRun }>;
  readonly Ask: ComponentType<{ readonly ask: CardAnalysis }>;
  readonly Guess: ComponentType<TextFieldProps>;
  readonly GuessAgain: ComponentType<TextFieldProps>;
  readonly Exercise: ComponentType<ExerciseProps>;
  readonly Attack: ComponentType<{ readonly exercise: string }>;
  readonly Hundred: ComponentType<{ readonly challenge: Challenge }>;
  readonly Ladder: ComponentType;
  readonly Policies: ComponentType;
};

/** What the parts of a text need of the room around them. */
export type LessonRoomValue = {
  /** Whether whoever leads reads here: notes and misconceptions are for nobody else. */
  readonly notes: boolean;
  /** At a moment it plays from there. */
  readonly onOpen: (scenario: Scenario, viewMicros?: Micros, stageView?: StageView) => void;
};

export const LessonRoom = createContext<LessonRoomValue>({ notes: false, onOpen: () => {} });

export const useLessonRoom = (): LessonRoomValue => useContext(LessonRoom);

/** The lesson that is read, and the parts with which its cards are shown. */
export type Reading = { readonly words: LessonContent; readonly parts: CardParts };

export const ReadingContext = createContext<Reading | undefined>(undefined);

/** Cards stand only where a lesson is read. */
export const useReading = (): Reading => useContext(ReadingContext)!;
