import type { Exercise } from '../../../common/exercises/exercise.ts';
import { admit } from './admit/index.ts';
import { chooseWorker } from './chooseWorker/index.ts';

export const exercises: readonly Exercise[] = [chooseWorker, admit];
