import { lazyComponent } from '../../ui/index.ts';
import { Ask } from './parts/Ask.tsx';
import { Guess, GuessAgain } from './parts/Guess.tsx';
import { Hundred } from './parts/Hundred.tsx';
import { Ladder } from './parts/Ladder.tsx';
import { Open } from './parts/Open.tsx';
import { Policies } from './parts/Policies.tsx';
import type { CardParts, ExerciseProps } from './room.ts';

/** Everybody's exercises come with the first of them. */
const Exercise = lazyComponent<ExerciseProps>('the exercise', () => import('./build/Exercise.tsx'));
const Attack = lazyComponent<{ readonly exercise: string }>('the exercise', () => import('./build/AttackWritten.tsx'));

/** What a card has beside words, as the page shows it. */
export const lessonParts: CardParts = { Open, Ask, Guess, GuessAgain, Exercise, Attack, Hundred, Ladder, Policies };
