import { isOnCall } from '../../simulation/scenarios/onCall.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { Button } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../panels/useSession.ts';
import styles from './AddRemarkButton.module.css';
import { findRemarkAt, openRemarkEditor } from './remarks.ts';

/** Button that adds or edits a remark at the paused time. Remarks are shared with the run's link. */
export function AddRemarkButton() {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const canAddRemark = useSession((state) => state.scenario.compare === undefined && !isOnCall(state.scenario));
  const hasRemark = useSession(({ scenario, viewMicros }) => findRemarkAt(scenario, viewMicros) !== undefined);
  if (!canAddRemark || isFollowing) return null;
  return (
    <Button size="small" kind="quiet" className={styles.add} onClick={() => openRemarkEditor(session)}>
      {hasRemark ? 'Change the remark' : 'Add a remark'}
    </Button>
  );
}
