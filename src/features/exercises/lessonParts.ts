import { lazyComponent } from '../../ui/index.ts';
import { Ask } from '../lessons/parts/Ask.tsx';
import { Guess, GuessAgain } from '../lessons/parts/Guess.tsx';
import { Hundred } from '../lessons/parts/Hundred.tsx';
import { Open } from '../lessons/parts/Open.tsx';
import type { CardParts, ExerciseProps } from '../lessons/room.ts';
import { Ladder } from './Ladder.tsx';
import { Policies } from './Policies.tsx';

/** Everybody's exercises come with the first of them. */
const Exercise = lazyComponent<ExerciseProps>('the exercise', () => import('./Exercise.tsx'));
const Attack = lazyComponent<{ readonly exercise: string }>('the exercise', () => import('./AttackWritten.tsx'));

/** What a card has beside words, as the page shows it. */
export const lessonParts: CardParts = { Open, Ask, Guess, GuessAgain, Exercise, Attack, Hundred, Ladder, Policies };
