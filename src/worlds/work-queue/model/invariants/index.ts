import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { conservation } from './conservation.ts';
import { deadLetterKeepsReason } from './deadLetterKeepsReason.ts';
import { noDuplicateEffects } from './noDuplicateEffects.ts';
import { noJobLost } from './noJobLost.ts';
import { queueBounded } from './queueBounded.ts';

/** The invariant checkers of the work-queue world. */
export const workQueueCheckers: readonly Checker[] = [
  noJobLost,
  noDuplicateEffects,
  deadLetterKeepsReason,
  queueBounded,
  conservation,
];
