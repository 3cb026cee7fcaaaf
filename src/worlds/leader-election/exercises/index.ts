import type { Exercise } from '../../exercise.ts';
import type { LeaderElection } from '../types.ts';
import { accept } from './accept/index.ts';
import { mayStillAct } from './mayStillAct/index.ts';

export const exercises: readonly Exercise<LeaderElection>[] = [mayStillAct, accept];
