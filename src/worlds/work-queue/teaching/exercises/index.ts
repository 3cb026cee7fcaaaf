import type { Exercise } from '../../../common/exercises/exercise.ts';
import { afterFailure } from './afterFailure/index.ts';
import { onResult } from './onResult/index.ts';

export const exercises: readonly Exercise[] = [afterFailure, onResult];
