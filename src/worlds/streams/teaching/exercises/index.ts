import type { Exercise } from '../../../common/exercises/exercise.ts';
import { assign } from './assign/index.ts';
import { offsetToCommit } from './offsetToCommit/index.ts';

export const exercises: readonly Exercise[] = [offsetToCommit, assign];
