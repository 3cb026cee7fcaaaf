import type { SideName } from '#engine/simulation/scenarios/types.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';

/** The session that plays one side of the page's comparison. */
export const getSideSession = (first: Session, side: SideName): Session =>
  (side === 'second' && getComparison(first).getState().second) || first;

/** The only side of a comparison that the stage shows. Undefined if it shows both, or a single run. */
export const getSoleSide = ({ scenario, isOneSideShown, selectedSide }: SessionState): SideName | undefined =>
  isOneSideShown && scenario.compare !== undefined ? selectedSide : undefined;

/** The session of a comparison's selected side, or of the single run. */
export const getSelectedSession = (first: Session): Session => getSideSession(first, first.getState().selectedSide);

/** Whether this side has violated the invariant so far. */
export const isViolated = (session: Session, invariantId: string | undefined): boolean =>
  session.getState().frontier.invariants.some(({ id, verdict }) => id === invariantId && verdict.kind === 'broken');
