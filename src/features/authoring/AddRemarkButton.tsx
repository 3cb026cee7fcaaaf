import { isOnCall } from '../../simulation/scenarios/onCall.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { Button } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../panels/useSession.ts';
import { useIsAuthoring } from './authoringStore.ts';
import { findRemarkAt, openRemarkEditor } from './remarks.ts';

/** Lets an author add or edit a remark at the paused time. Everyone else finds this in the run's menu. */
export function AddRemarkButton() {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const canAddRemark = useSession((state) => state.scenario.compare === undefined && !isOnCall(state.scenario));
  const hasRemark = useSession(({ scenario, viewMicros }) => findRemarkAt(scenario, viewMicros) !== undefined);
  const isAuthoring = useIsAuthoring();
  if (!isAuthoring || !canAddRemark || isFollowing) return null;
  return (
    <Button size="small" kind="quiet" onClick={() => openRemarkEditor(session)}>
      {hasRemark ? 'Change the remark' : 'Add a remark'}
    </Button>
  );
}
