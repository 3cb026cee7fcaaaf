import type { ReactNode } from 'react';
import { useFollowing, useParticipant } from '../../../state/liveSession.ts';
import { lazyComponent, useIsPhone } from '../../../ui/index.ts';
import { overlayRef } from '../../session/overlayHeight.ts';
import { useIsVoteRun } from '../../session/useIsVoteRun.ts';
import styles from './StageArea.module.css';

const Votes = lazyComponent('the vote', () => import('../../live/votes/Votes.tsx'));

/** What lies over the stage's lower edge: `children`, or a vote's card. */
export function StageOverlay({ children }: { readonly children: ReactNode }) {
  const isPhone = useIsPhone();
  const participant = useParticipant();
  const { isFollowing } = useFollowing();
  const isVote = useIsVoteRun();
  return (
    <>
      <div ref={overlayRef} className={styles.overlay}>
        {children}
      </div>
      {isFollowing ? !isPhone && participant && <participant.Vote /> : isVote && <Votes />}
    </>
  );
}
