import { type ReactNode, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { LiveSessionContext, type PresenterSession } from '../../state/liveSession.ts';
import { type Room, useProvidedRoom } from '../lessons/roomStore.ts';
import { LiveNotesContext } from '../presenter/notesContext.ts';
import { RoomResult } from '../room/answerComponents.tsx';
import { LevelCounts } from './LevelCounts.tsx';
import { DareCount, GoalCount, VoteCount } from './pollComponents.tsx';
import type { PresenterClient } from './presenterClient.ts';
import {
  Bets,
  ParticipantsBadge,
  PresenterClientContext,
  RecentActions,
  Sentences,
  Voters,
} from './presenterComponents.tsx';
import { trackPosition } from './presenterPosition.ts';
import { answerOtherTabs } from './presenterTabs.ts';
import { describeVoters } from './voteCoordinator.ts';

type PresenterProviderProps = { readonly client: PresenterClient; readonly children: ReactNode };

/** Provides the live session on the presenter's page. */
export function PresenterProvider({ client, children }: PresenterProviderProps) {
  useEffect(() => {
    const isPresenting = () => !client.store.getState().isReplaced;
    const stopTracking = trackPosition(client.name, isPresenting);
    const stopAnswering = answerOtherTabs(client.name, isPresenting);
    return () => {
      stopTracking();
      stopAnswering();
    };
  }, [client]);
  const live = useMemo(
    (): PresenterSession => ({
      role: 'presenter',
      attach: client.attach,
      getBaseUrl: client.getBaseUrl,
      describeVoters: (server) => describeVoters(server, client.getVoters(server)),
      Badge: ParticipantsBadge,
      Voters,
      Bets,
      GoalCount,
      DareCount,
      LevelCounts,
      VoteCount,
      Sentences,
      RecentActions,
    }),
    [client],
  );
  const counts = useStore(client.store, (state) => state.bets);
  const areRevealed = useStore(
    client.store,
    (state) => state.areBetsFinal || state.revealedQuestion === state.question,
  );
  const submissions = useStore(client.store, (state) => state.submissions);
  const totalCount = useStore(client.store, (state) => state.totalCount);
  const room = useMemo(
    (): Room => ({
      counts,
      areRevealed,
      recordQuestion: client.recordQuestion,
      keep: () => client.notes.execute({ do: 'keep' }),
      Result: RoomResult,
      tallies: {
        submissions,
        totalCount,
        recordGame: client.recordGame,
        recordSetting: client.recordSetting,
        recordShiftReveal: client.recordShiftReveal,
      },
    }),
    [client, counts, areRevealed, submissions, totalCount],
  );
  useProvidedRoom(room);
  return (
    <PresenterClientContext value={client}>
      <LiveSessionContext value={live}>
        <LiveNotesContext value={client.notes}>{children}</LiveNotesContext>
      </LiveSessionContext>
    </PresenterClientContext>
  );
}
