import { lazyComponent } from '../../ui/index.ts';
import type { CardParts, ExerciseProps } from '../lessons/lessonContext.ts';
import { AnalysisButton } from '../lessons/parts/AnalysisButton.tsx';
import { Guess, GuessAgain } from '../lessons/parts/Guess.tsx';
import { OpenRunButton } from '../lessons/parts/OpenRunButton.tsx';
import { SeedSweep } from '../lessons/parts/SeedSweep.tsx';
import { LadderTable } from './LadderTable.tsx';
import { PolicyTable } from './PolicyTable.tsx';

/** One lazy chunk holds the exercises of all lessons. */
const Exercise = lazyComponent<ExerciseProps>('the exercise', () => import('./Exercise.tsx'));
const StressTest = lazyComponent<{ readonly exercise: string }>(
  'the exercise',
  () => import('./SavedRuleStressTest.tsx'),
);

/** The components for the interactive parts of a lesson card. */
export const lessonParts: CardParts = {
  OpenRunButton,
  AnalysisButton,
  Guess,
  GuessAgain,
  Exercise,
  StressTest,
  SeedSweep,
  LadderTable,
  PolicyTable,
};
