import { useFollowing } from '../../../state/liveSession.ts';
import { openDetails } from '../../../state/sidePanel/sidePanel.ts';
import { Button, useIsPhone } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import styles from './ToolRow.module.css';

/** Opens the list of actions, once the user has one. */
export function EditActionsButton() {
  const isPhone = useIsPhone();
  const { isFollowing } = useFollowing();
  const hasAction = useSession(({ marks }) => marks.some(({ own }) => own));
  if (!hasAction || isFollowing) return null;
  return (
    <Button
      kind={isPhone ? 'plain' : 'quiet'}
      className={styles.edit}
      aria-label="Edit actions"
      title="Change when a fault begins, how long it lasts and how strong it is"
      onClick={({ detail }) => openDetails({ tab: 'what-if', panel: 'actions', takesFocus: detail === 0 })}
    >
      {isPhone ? 'Edit' : 'Edit actions'}
    </Button>
  );
}
