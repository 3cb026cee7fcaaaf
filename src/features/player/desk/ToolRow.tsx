import { memo } from 'react';
import { useFollowing, usePresenter } from '../../../state/liveSession.ts';
import { Button, ChevronLeftIcon, IconButton, MessagesIcon, RestartIcon, StatesIcon } from '../../../ui/index.ts';
import { Hint } from '../../desk/Hint.tsx';
import { RedoButton, Tools, UndoButton } from '../../desk/Tools.tsx';
import { useSession } from '../../panels/useSession.ts';
import styles from './ToolRow.module.css';
import { useDeskCommands } from './useDeskCommands.ts';

/** The row above a laptop's picture. It spans the pane too, so its buttons stay in place when that opens. */
export const ToolRow = memo(function ToolRow({ hasDare }: { readonly hasDare: boolean }) {
  const { isFollowing } = useFollowing();
  const presenter = usePresenter();
  const worldId = useSession((state) => state.world.id);
  const { showsMachine, toggleMachine, showsMessages, toggleMessages, showsResult, toggleResult, startAgain } =
    useDeskCommands();
  return (
    <div className={styles.area}>
      <div className={styles.row}>
        <Tools />
        <div className={styles.hint}>
          {showsResult ? (
            <Button kind="plain" icon={<ChevronLeftIcon />} onClick={toggleResult}>
              Back to the picture
            </Button>
          ) : (
            <Hint key={worldId} hasDare={hasDare} />
          )}
        </div>
        <div className={styles.commands}>
          <UndoButton />
          <RedoButton />
          {!isFollowing && <IconButton label="Start again" icon={<RestartIcon />} onClick={startAgain} />}
          <Button
            className={styles.view}
            title="State machine"
            icon={<StatesIcon />}
            pressed={showsMachine}
            onClick={toggleMachine}
          >
            State machine
          </Button>
          <Button
            className={styles.view}
            title="Messages"
            icon={<MessagesIcon />}
            pressed={showsMessages}
            onClick={toggleMessages}
          >
            Messages
          </Button>
        </div>
      </div>
      {presenter && <presenter.RecentActions isRow />}
    </div>
  );
});
