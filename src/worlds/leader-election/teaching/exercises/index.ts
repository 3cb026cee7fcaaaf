import type { Exercise } from '../../../common/exercises/exercise.ts';
import type { LeaderElection } from '../../model/types.ts';
import { accept } from './accept/index.ts';
import { mayStillAct } from './mayStillAct/index.ts';

export const exercises: readonly Exercise<LeaderElection>[] = [mayStillAct, accept];
