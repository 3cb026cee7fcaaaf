import { useEffect, useLayoutEffect } from 'react';
import type { SessionState } from '../../../playback/types.ts';
import type { OpenedLink } from '../../../simulation/scenarios/linkFormat.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { type OpenDetails, setOpenDetails, useOpenDetails } from '../../panels/detailsStore.ts';
import { findTabOfPanel } from '../../panels/detailsTabs.ts';
import { useRunAnalysisQuery } from '../../panels/RunAnalysis/runAnalysisStore.ts';
import { useSecondSession } from '../../panels/useSecondSession.ts';
import { useSessionStore, useUnthrottledSession } from '../../panels/useSession.ts';
import { closeWhy, useWhyQuery } from '../../panels/whyStore.ts';

/** Returns the tab that *Details* shows. None is open at first, unless the URL names one of its panels. */
export function useDetails({ view: { panel } }: OpenedLink): OpenDetails | undefined {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const { isFollowing } = useFollowing();
  // The store outlives the player.
  useLayoutEffect(() => setOpenDetails(undefined), []);
  useLayoutEffect(() => {
    const tab = panel === undefined ? undefined : findTabOfPanel(panel);
    if (tab !== undefined) setOpenDetails({ tab, panel });
  }, [panel]);

  // Details or the pane would hide the wall's next question from a participant.
  const presented = usePositionStore(({ presented }) => presented && `${presented.step} ${presented.phase}`);
  useLayoutEffect(() => {
    if (!isFollowing || presented === undefined) return;
    setOpenDetails(undefined);
    if (session.getState().stageView === 'picture') session.setState({ selection: undefined });
  }, [session, isFollowing, presented]);

  // On a phone, the sheet would cover an answer that was asked for in it.
  const hasAnswer = [useRunAnalysisQuery(), useWhyQuery()].some((query) => query !== undefined) && isPhone;
  useEffect(() => {
    if (hasAnswer) setOpenDetails(undefined);
  }, [hasAnswer]);

  return useOpenDetails();
}

/** Opens or closes *Details*. An open answer to *Why?* would cover it. */
export function openDetails(tab: OpenDetails | undefined): void {
  closeWhy();
  setOpenDetails(tab);
}

const hasViolation = ({ frontier }: SessionState): boolean =>
  frontier.invariants.some(({ verdict }) => verdict.kind === 'broken');

/** Whether the run, or either side of a comparison, has violated a guarantee. */
export function useIsViolated(): boolean {
  const first = useSessionStore();
  const second = useSecondSession(first) ?? first;
  return [useUnthrottledSession(first, hasViolation), useUnthrottledSession(second, hasViolation)].includes(true);
}
