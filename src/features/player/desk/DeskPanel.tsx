import { type ReactNode, useId } from 'react';
import { useFollowing } from '../../../state/liveSession.ts';
import { Button, ChevronLeftIcon, cx } from '../../../ui/index.ts';
import { BreakButtons, BreakSliders, FixSwitches } from '../../desk/Controls.tsx';
import { PanelBoundary } from '../../panels/PanelBoundary.tsx';
import { useSession } from '../../panels/useSession.ts';
import styles from './DeskPanel.module.css';
import { PhoneDesk } from './PhoneDesk.tsx';

type DeskPanelProps = {
  readonly isPhone: boolean;
  /** Takes the controls' place: a drawer, the answer to *Why?*, or the fixes. */
  readonly cover: ReactNode;
  readonly isCovered: boolean;
  readonly onUncover: () => void;
  /** Covers a phone's controls. */
  readonly pane: ReactNode;
  /** A phone's timeline, or the bar of a participant who follows. */
  readonly transport: ReactNode;
  /** A phone begins with all things to try, as a workshop's last step does. */
  readonly listsDares: boolean;
};

/** The desk: *Break it*, *Fix it* and the meters. */
export function DeskPanel({ isPhone, cover, isCovered, onUncover, pane, transport, listsDares }: DeskPanelProps) {
  const worldId = useSession((state) => state.world.id);
  const { isFollowing } = useFollowing();
  return (
    <section className={cx(styles.panel, isPhone && styles.phone)} aria-label="Controls">
      <div
        key={worldId}
        className={styles.desk}
        inert={isCovered || Boolean(pane)}
        tabIndex={-1}
        data-panel-content={isCovered ? undefined : ''}
      >
        <PanelBoundary name="the controls">
          {isPhone ? <PhoneDesk transport={transport} listsDares={listsDares} /> : <WideDesk />}
        </PanelBoundary>
      </div>
      {!isCovered && pane && (
        <div className={styles.over}>
          {pane}
          {/* The pane has actions too, so the countdown to the next one stays in view. */}
          {isFollowing && transport}
        </div>
      )}
      <div className={styles.over} hidden={!isCovered}>
        <div className={styles.cover} hidden={!isCovered} tabIndex={-1} data-panel-content="">
          {cover}
        </div>
        {!isPhone && (
          <Button className={styles.back} icon={<ChevronLeftIcon />} onClick={onUncover}>
            Back to the controls
          </Button>
        )}
      </div>
    </section>
  );
}

function WideDesk() {
  return (
    <div className={styles.groups}>
      <Group title="Break it" buttons={<BreakButtons />}>
        <BreakSliders />
      </Group>
      <Group title="Fix it">
        <FixSwitches />
      </Group>
    </div>
  );
}

function Group({
  title,
  buttons,
  children,
}: {
  readonly title: string;
  readonly buttons?: ReactNode;
  readonly children: ReactNode;
}) {
  const id = useId();
  const { canAct } = useFollowing();
  return (
    <fieldset className={styles.group} aria-labelledby={id} disabled={!canAct}>
      <div className={styles.head}>
        <h2 id={id}>{title}</h2>
        {buttons}
      </div>
      {children}
    </fieldset>
  );
}
