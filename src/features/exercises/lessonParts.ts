import { lazyComponent } from '../../ui/index.ts';
import { Ask } from '../lessons/parts/Ask.tsx';
import { Guess, GuessAgain } from '../lessons/parts/Guess.tsx';
import { Hundred } from '../lessons/parts/Hundred.tsx';
import { Open } from '../lessons/parts/Open.tsx';
import type { CardParts, ExerciseProps } from '../lessons/room.ts';
import { Ladder } from './Ladder.tsx';
import { Policies } from './Policies.tsx';

/** One lazy chunk holds the exercises of all lessons. */
const Exercise = lazyComponent<ExerciseProps>('the exercise', () => import('./Exercise.tsx'));
const Attack = lazyComponent<{ readonly exercise: string }>('the exercise', () => import('./AttackWritten.tsx'));

/** The components for the interactive parts of a lesson card. */
export const lessonParts: CardParts = { Open, Ask, Guess, GuessAgain, Exercise, Attack, Hundred, Ladder, Policies };
