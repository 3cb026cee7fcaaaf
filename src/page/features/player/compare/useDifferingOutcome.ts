import type { Session } from '#runs/playback/session.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { findDifferingOutcome } from '../../session/comparisonHeadline.ts';
import { useSession } from '../../session/useSession.ts';

/** Call it under the first side, which arrives at a moment after the second. */
export const useDifferingOutcome = (second: Session): Outcome | undefined =>
  useSession((first) => findDifferingOutcome(first, second.getState()));
