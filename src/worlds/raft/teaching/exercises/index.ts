import type { Exercise } from '../../../common/exercises/exercise.ts';
import { grantVote } from './grantVote/index.ts';
import { isCommitted } from './isCommitted/index.ts';

export const exercises: readonly Exercise[] = [grantVote, isCommitted];
