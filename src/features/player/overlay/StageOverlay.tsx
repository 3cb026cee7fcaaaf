import { memo, useEffect } from 'react';
import type { OpenedLink } from '../../../simulation/scenarios/linkFormat.ts';
import { useFollowing, useParticipant, usePresenter } from '../../../state/liveSession.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { cx } from '../../../ui/index.ts';
import { AddRemarkButton } from '../../authoring/AddRemarkButton.tsx';
import { usePanelHasActions } from '../../lessons/sidebarStore.ts';
import { bottomRowRef, topRowRef } from '../../panels/overlayRows.ts';
import { stopEditingRemark, useRemarkTargets } from '../../panels/remarkStore.ts';
import { useSession } from '../../panels/useSession.ts';
import { RemarkEditor } from '../lazyAuthoring.ts';
import { ActionRow } from './ActionRow.tsx';
import { Caption } from './Caption.tsx';
import styles from './StageOverlay.module.css';

export type StageOverlayProps = {
  readonly isPhone: boolean;
  readonly link: OpenedLink;
  readonly isInLesson: boolean;
  /** The stage shows the picture view. */
  readonly hasPicture: boolean;
  /** False while a phone's panel has text to read. Notices are shown anyway. */
  readonly hasCaption: boolean;
  /** False on a wall, whose primary button performs the action that the run waits for. */
  readonly hasActions: boolean;
};

/**
 * The stage's overlay: actions and caption. It fills its parent without shifting the layout, and lets clicks
 * through to the picture. On a phone, the `ActionRow` is in the panel instead.
 */
export const OnStage = memo(function StageOverlay(props: StageOverlayProps) {
  const { isPhone, link, isInLesson, hasPicture, hasCaption, hasActions } = props;
  const presenter = usePresenter();
  const participant = useParticipant();
  const { canAct, isFollowing } = useFollowing();
  const panelHasActions = usePanelHasActions();
  const isEditingRemark = useRemarkTargets() !== undefined;
  // Stop editing a remark on unmount.
  useEffect(() => stopEditingRemark, []);
  const hasDesk = useSession((state) => state.hasDesk);
  const isPaused = useSession((state) => !state.playing && hasBegun(state));
  const offersActions = hasActions && !isPhone && !hasDesk;
  return (
    <div className={cx(styles.layer, isPhone && styles.phone, !hasCaption && styles.withoutCaption)}>
      <div ref={topRowRef} className={styles.top}>
        {isEditingRemark ? (
          <p>
            <strong>Press whoever you mean.</strong>
            {!isPhone && ' The run will stop here and say your sentence.'}
          </p>
        ) : (
          offersActions && canAct && !panelHasActions && <ActionRow place="stage" />
        )}
        {presenter && (isPhone || !hasDesk) && <presenter.RecentActions />}
        {isFollowing && !isPhone && participant && <participant.Vote />}
      </div>
      <div ref={bottomRowRef} className={styles.bottom}>
        {offersActions && isPaused && !isEditingRemark && hasPicture && <AddRemarkButton />}
        <Caption
          link={link}
          isInLesson={isInLesson}
          hasPicture={hasPicture}
          isHidden={isEditingRemark}
          showsNarration={hasCaption}
          canResume={false}
        />
        {isEditingRemark && <RemarkEditor />}
      </div>
    </div>
  );
});
