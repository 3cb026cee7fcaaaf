import type { Exercise } from '../../../common/exercises/exercise.ts';
import { save } from './save/index.ts';

export const exercises: readonly Exercise[] = [save];
