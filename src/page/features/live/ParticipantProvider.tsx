import { type ReactNode, useEffect, useLayoutEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { fileTabStore } from '../../state/fileTab.ts';
import { createLink } from '../../state/links.ts';
import {
  FollowingContext,
  type FollowingStatus,
  LiveSessionContext,
  type ParticipantSession,
} from '../../state/liveSession.ts';
import { toSubmittedProgram } from '../../state/programSubmission.ts';
import { applyTheme, readThemeChoice, resolveTheme, useMediaQuery } from '../../ui/index.ts';
import { getQuestionKey } from '../room/questionKey.ts';
import type { ParticipantClient } from './participantClient.ts';
import {
  FollowButton,
  FollowingBar,
  ParticipantClientContext,
  ProgramBar,
  SendTask,
  Vote,
  WaitingScreen,
} from './participantComponents.tsx';

type ParticipantProviderProps = { readonly client: ParticipantClient; readonly children: ReactNode };

/** Provides the live session on a participant's device. Shows a waiting screen until the presenter has a run. */
export function ParticipantProvider({ client, children }: ParticipantProviderProps) {
  const live = useMemo(() => createParticipantSession(client), [client]);
  const isFollowing = useStore(client.store, (state) => state.isFollowing);
  const canAct = useStore(client.store, (state) => state.areActionsAllowed || !state.isFollowing);
  const bets = useStore(client.store, (state) => state.bets);
  const openPollKey = useStore(client.store, (state) => state.openPoll?.key);
  const following = useMemo(
    (): FollowingStatus => ({
      isFollowing,
      canAct,
      getRoomBet: (scenario) => bets[getQuestionKey(scenario)],
      getPollAnswer: ({ key }) => bets[key],
      openPollKey,
    }),
    [isFollowing, canAct, bets, openPollKey],
  );
  const isWaiting = useStore(
    client.store,
    (state) => state.isFollowing && (!state.hasRun || state.nameDraft !== undefined),
  );

  const report = useStore(fileTabStore, (state) => state.report);
  const links = useStore(fileTabStore, (state) => state.file?.links);
  const reachedLevel = useStore(fileTabStore, (state) => state.reachedLevel);
  const earlyLevel = useStore(fileTabStore, (state) => state.earlyLevel);
  useEffect(() => {
    if (report) client.submitProgram(toSubmittedProgram({ ...report, links, reachedLevel, earlyLevel }));
  }, [client, report, links, reachedLevel, earlyLevel]);

  // The waiting screen renders without the app, which normally applies the theme.
  const prefersDark = useMediaQuery('(prefers-color-scheme: dark)');
  useLayoutEffect(() => applyTheme(resolveTheme({ stored: readThemeChoice(), prefersDark })), [prefersDark]);

  return (
    <ParticipantClientContext value={client}>
      <LiveSessionContext value={live}>
        <FollowingContext value={following}>{isWaiting ? <WaitingScreen /> : children}</FollowingContext>
      </LiveSessionContext>
    </ParticipantClientContext>
  );
}

function createParticipantSession(client: ParticipantClient): ParticipantSession {
  return {
    role: 'participant',
    workshop: client.workshop,
    attach: client.attach,
    getBaseUrl: client.getBaseUrl,
    placeBet: client.placeBet,
    answerPoll: client.answerPoll,
    reportScore: client.reportScore,
    reportTry: client.reportTry,
    reportShift: client.reportShift,
    stepAside: client.stepAside,
    keepPlace: client.keepPlace,
    startFollowing: client.startFollowing,
    reportChecks(exercise, testCases) {
      const checks = testCases.flatMap((testCase) => testCase.checks);
      // A check may run in several test cases, and counts once.
      const total = new Set(checks.map(({ id }) => id)).size;
      const kept = total - new Set(checks.filter(({ fault }) => fault).map(({ id }) => id)).size;
      const { scenario } = testCases.find((testCase) => testCase.checks.some(({ fault }) => fault)) ?? testCases[0]!;
      const link = createLink(scenario);
      if (link !== undefined) client.submit({ tried: { exercise, kept, checks: total, link } });
    },
    reportAttack(exercise, { held, runs }) {
      const { tried } = client.store.getState();
      if (tried?.exercise === exercise) client.submit({ tried: { ...tried, held, runs } });
    },
    reportProgram: client.submitProgram,
    findSentProgram: client.findSentProgram,
    ProgramBar,
    Badge: FollowButton,
    FollowingBar,
    SendTask,
    Vote,
  };
}
