import { trackWork } from '#common/utils/pendingWork.ts';
import type { Session } from '#runs/playback/session.ts';
import { lazyModule } from '../../../ui/index.ts';

/* The part of stepping that the first load needs. */

const stepActions = lazyModule(() => import('./stepActions.ts'));

export function takeStep(session: Session, direction: 1 | -1): Promise<void> {
  const stepped = stepActions.load().then((actions) => actions.step(session, direction));
  return trackWork('seek', stepped).catch(() =>
    session.setState({ notice: 'Could not load the step. Check your connection, or reload the page.' }),
  );
}
