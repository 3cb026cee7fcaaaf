import type { Checker } from '../../../simulation/invariants/checker.ts';
import { answeredInTime } from './answeredInTime.ts';
import { noIdleBesideQueue } from './noIdleBesideQueue.ts';
import { noJobLost } from './noJobLost.ts';
import { openJobsBounded } from './openJobsBounded.ts';
import { takenOutGetsNothing } from './takenOutGetsNothing.ts';

/** The invariant checkers of the distribution world. */
export const distributionCheckers: readonly Checker[] = [
  noJobLost,
  noIdleBesideQueue,
  answeredInTime,
  openJobsBounded,
  takenOutGetsNothing,
];
