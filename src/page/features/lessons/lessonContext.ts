import { createContext, type ReactNode, useContext } from 'react';
import type { Challenge } from '#engine/curriculum/challenge.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { StageChoice } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';

export type TextFieldProps = { readonly id: string; readonly children?: ReactNode };
export type ExerciseProps = {
  readonly id: string;
  /** The slider version of the exercise. `children` is the text that goes with it. */
  readonly challenge?: Challenge | undefined;
  readonly children?: ReactNode;
};

/** What lesson components need from the page that hosts them. */
export type LessonHost = {
  /** Opens a scenario. With `viewMicros`, plays it from that time. */
  readonly onOpen: (scenario: Scenario, viewMicros?: Micros, choice?: StageChoice) => void;
};

export const LessonHostContext = createContext<LessonHost>({ onOpen: () => {} });

export const useLessonHost = (): LessonHost => useContext(LessonHostContext);
