import { memo, useEffect } from 'react';
import { useFollowing, useParticipant } from '../../../state/liveSession.ts';
import { lazyComponent, useIsPhone } from '../../../ui/index.ts';
import { overlayRef } from '../../panels/overlayHeight.ts';
import { stopEditingRemark, useRemarkTargets } from '../../panels/remarkStore.ts';
import { useIsVoteRun } from '../../panels/useIsVoteRun.ts';
import { RemarkEditor } from '../lazyAuthoring.ts';
import { Notice, type NoticeProps } from './Notice.tsx';
import styles from './StageArea.module.css';

const Votes = lazyComponent('the vote', () => import('../../live/votes/Votes.tsx'));

/** What lies over the stage's lower edge: a notice, the remark editor, or a vote's card. */
export const StageOverlay = memo(function StageOverlay(props: NoticeProps) {
  const isPhone = useIsPhone();
  const participant = useParticipant();
  const { isFollowing } = useFollowing();
  const isVote = useIsVoteRun();
  const isEditingRemark = useRemarkTargets() !== undefined;
  useEffect(() => stopEditingRemark, []);
  return (
    <>
      <div ref={overlayRef} className={styles.overlay}>
        {isEditingRemark ? <RemarkEditor /> : <Notice {...props} />}
      </div>
      {isFollowing ? !isPhone && participant && <participant.Vote /> : isVote && <Votes />}
    </>
  );
});
