import { useEffect, useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import type { SessionState } from '../../playback/types.ts';
import type { OpenedLink } from '../../simulation/scenarios/linkFormat.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { useIsPhone } from '../../ui/index.ts';
import { type OpenDrawer, setOpenDrawer, useOpenDrawer } from '../panels/drawerStore.ts';
import { findDrawerOfPanel } from '../panels/drawers.ts';
import { useRunAnalysisQuery } from '../panels/RunAnalysis/runAnalysisStore.ts';
import { useSecondSession } from '../panels/useSecondSession.ts';
import { useSessionStore } from '../panels/useSession.ts';
import { closeWhy, useWhyQuery } from '../panels/whyStore.ts';

/** Returns the drawer that *Details* shows. None is open at first, unless the URL names one of their panels. */
export function useDrawer({ view: { panel } }: OpenedLink): OpenDrawer | undefined {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const { isFollowing } = useFollowing();
  // The store outlives the playground.
  useLayoutEffect(() => setOpenDrawer(undefined), []);
  useLayoutEffect(() => {
    const drawer = panel === undefined ? undefined : findDrawerOfPanel(panel);
    if (drawer !== undefined) setOpenDrawer({ drawer, panel });
  }, [panel]);

  // A drawer or the pane would hide the wall's next question from a participant.
  const presented = usePositionStore(({ presented }) => presented && `${presented.step} ${presented.phase}`);
  useLayoutEffect(() => {
    if (!isFollowing || presented === undefined) return;
    setOpenDrawer(undefined);
    if (session.getState().stageView === 'picture') session.setState({ selection: undefined });
  }, [session, isFollowing, presented]);

  // On a phone, the sheet would cover an answer that was asked for in it.
  const hasAnswer = [useRunAnalysisQuery(), useWhyQuery()].some((query) => query !== undefined) && isPhone;
  useEffect(() => {
    if (hasAnswer) setOpenDrawer(undefined);
  }, [hasAnswer]);

  return useOpenDrawer();
}

/** Opens or closes *Details*. An open answer to *Why?* would cover it. */
export function openDrawer(drawer: OpenDrawer | undefined): void {
  closeWhy();
  setOpenDrawer(drawer);
}

const hasViolation = ({ frontier }: SessionState): boolean =>
  frontier.invariants.some(({ verdict }) => verdict.kind === 'broken');

/** Whether the run, or either side of a comparison, has violated a guarantee. */
export function useIsViolated(): boolean {
  const first = useSessionStore();
  const second = useSecondSession(first) ?? first;
  return [useStore(first, hasViolation), useStore(second, hasViolation)].includes(true);
}
