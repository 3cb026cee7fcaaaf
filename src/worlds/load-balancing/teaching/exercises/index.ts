import type { Exercise } from '../../../shared/exercises/exercise.ts';
import { admit } from './admit/index.ts';
import { chooseWorker } from './chooseWorker/index.ts';

export const exercises: readonly Exercise[] = [chooseWorker, admit];
