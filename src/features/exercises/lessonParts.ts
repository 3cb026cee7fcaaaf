import { lazyComponent } from '../../ui/index.ts';
import { AnalysisButton } from '../lessons/parts/Ask.tsx';
import { Guess, GuessAgain } from '../lessons/parts/Guess.tsx';
import { SeedSweep } from '../lessons/parts/Hundred.tsx';
import { OpenRunButton } from '../lessons/parts/Open.tsx';
import type { CardParts, ExerciseProps } from '../lessons/room.ts';
import { LadderTable } from './Ladder.tsx';
import { PolicyTable } from './Policies.tsx';

/** One lazy chunk holds the exercises of all lessons. */
const Exercise = lazyComponent<ExerciseProps>('the exercise', () => import('./Exercise.tsx'));
const Attack = lazyComponent<{ readonly exercise: string }>('the exercise', () => import('./AttackWritten.tsx'));

/** The components for the interactive parts of a lesson card. */
export const lessonParts: CardParts = { Open: OpenRunButton, Ask: AnalysisButton, Guess, GuessAgain, Exercise, Attack, Hundred: SeedSweep, Ladder: LadderTable, Policies: PolicyTable };
