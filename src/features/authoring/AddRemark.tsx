import { isOnCall } from '../../simulation/scenarios/onCall.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { Button } from '../../ui/index.ts';
import { useSession, useTheSession } from '../panels/useSession.ts';
import styles from './AddRemark.module.css';
import { remarkAt, startWriting } from './writing.ts';

/** While the run stands still, one can say something about that moment to whoever gets the link. */
export function AddRemark() {
  const session = useTheSession();
  const { isFollowing } = useFollowing();
  const isOffered = useSession((state) => state.scenario.compare === undefined && !isOnCall(state.scenario));
  const isThere = useSession(({ scenario, viewMicros }) => remarkAt(scenario, viewMicros) !== undefined);
  if (!isOffered || isFollowing) return null;
  return (
    <Button size="small" kind="quiet" className={styles.add} onClick={() => startWriting(session)}>
      {isThere ? 'Change the remark' : 'Add a remark'}
    </Button>
  );
}
