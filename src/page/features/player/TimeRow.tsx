import type { ReactNode } from 'react';
import { useParticipant } from '../../state/liveSession.ts';
import { PanelBoundary } from '../session/PanelBoundary.tsx';
import { Transport } from '../timeline/index.ts';
import type { PlayerParts } from './playerParts.ts';

type TimeRowProps = Pick<PlayerParts, 'time'> & {
  /** A button that shares the following bar's row. */
  readonly children: ReactNode;
};

/** Whoever controls the clock: the user or the presenter. */
export function TimeRow({ time, children }: TimeRowProps) {
  const participant = useParticipant();
  return (
    <PanelBoundary name="the playback controls">
      {(time === 'full' || time === 'track') && <Transport variant={time} />}
      {time === 'following' && participant && <participant.FollowingBar>{children}</participant.FollowingBar>}
    </PanelBoundary>
  );
}
