import { getMendCommands } from '#engine/simulation/scenarios/cutPartition.ts';
import { Button } from '../../ui/index.ts';
import { useSessionStore } from '../session/useSession.ts';
import styles from './Stage.module.css';
import type { StageActions } from './useStageActions.ts';

/** Restores all cut links. Once they are drawn as a partition, they can't be clicked one by one. */
export function HealButton({ actions, bottomPx }: { readonly actions: StageActions; readonly bottomPx: number }) {
  const session = useSessionStore();
  const heal = () => actions.perform(getMendCommands(session.getState().frame.view.rules()));
  return (
    <div className={styles.heal} style={{ bottom: bottomPx }}>
      <Button size="small" onClick={heal}>
        Heal the network
      </Button>
    </div>
  );
}
