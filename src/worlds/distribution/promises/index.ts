import type { Watcher } from '../../../promises/promise.ts';
import { answeredInTime } from './answeredInTime.ts';
import { noIdleBesideQueue } from './noIdleBesideQueue.ts';
import { noJobLost } from './noJobLost.ts';
import { openJobsBounded } from './openJobsBounded.ts';
import { takenOutGetsNothing } from './takenOutGetsNothing.ts';

/** The invariant checkers of the distribution world. */
export const distributionWatchers: readonly Watcher[] = [
  noJobLost,
  noIdleBesideQueue,
  answeredInTime,
  openJobsBounded,
  takenOutGetsNothing,
];
