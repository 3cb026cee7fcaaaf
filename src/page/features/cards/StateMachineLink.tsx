import { useContext, useState } from 'react';
import { getShownView } from '../../state/offeredViews.ts';
import { discardCard, useSidePanel } from '../../state/sidePanel/sidePanel.ts';
import { Button, Dialog, lazyExport, lazyModule, useIsPhone } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { CanSwitchViewContext } from '../session/viewSwitching.ts';
import styles from './ProcessCard.module.css';

const secondaryViews = lazyModule(() => import('../views/secondaryViews.ts'));
const States = lazyExport('the state machine', secondaryViews, (views) => views.States);

/** Shows the selected process's state machine: on the stage, or in a dialog where the stage lacks that view. */
export function StateMachineLink() {
  const session = useSessionStore();
  const canSwitchView = useContext(CanSwitchViewContext);
  const isPhone = useIsPhone();
  const isOnStage = useSession((state) => getShownView(state) === 'states');
  // Choosing a process in the dialog opens a card again, which closes the dialog.
  const card = useSidePanel((state) => state.card);
  const [dialogCard, setDialogCard] = useState<typeof card>();
  if (isOnStage && !canSwitchView) return null;

  function toggle(): void {
    if (!canSwitchView) return setDialogCard(card);
    session.getState().setStageView(isOnStage ? 'picture' : 'states');
    // The chart needs the card's height.
    if (isPhone && !isOnStage) discardCard();
  }
  return (
    <>
      <Button kind="plain" size="small" className={styles.link} onClick={toggle}>
        {isOnStage ? 'Picture' : 'State machine'}
      </Button>
      {card && card === dialogCard && (
        <Dialog title="State machine" size="full" onClose={() => setDialogCard(undefined)}>
          <div className={styles.chart}>
            <States canSeek={false} />
          </div>
        </Dialog>
      )}
    </>
  );
}
