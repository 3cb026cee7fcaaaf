import { useEffect, useEffectEvent, useLayoutEffect } from 'react';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import type { OpenDetails } from '../../../state/sidePanel/sidePanel.machine.ts';
import {
  discardDetails,
  openDetails,
  useOpenDetails,
  useSidePanel,
  useWhyQuery,
} from '../../../state/sidePanel/sidePanel.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { findTabOfPanel } from '../../details/detailsTabs.ts';
import { useRunAnalysisQuery } from '../../session/analysis/useRunAnalysisQuery.ts';
import { useSecondSession } from '../../session/useSecondSession.ts';
import { useSession, useSessionStore, useUnthrottledSession } from '../../session/useSession.ts';

/** A scenario keeps this id when the user changes it, or compares it with a fix. */
const getScenarioId = ({ world, preset, title }: Scenario): string => `${world} ${preset ?? title}`;

/** Shows the panel that a link names, or else closes *Details*. The lesson editor stays, because it collects runs. */
function resetDetails(panel: string | undefined): void {
  const tab = panel === undefined ? undefined : findTabOfPanel(panel);
  if (tab !== undefined) openDetails({ tab, panel });
  else if (useSidePanel.getState().details?.tab !== 'editor') discardDetails();
}

/** Returns the tab that *Details* shows. It would hide a new question, so each history entry starts without it. */
export function useDetails(link: OpenedLink, isInLesson: boolean): OpenDetails | undefined {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const { isFollowing } = useFollowing();
  // The store outlives the player.
  useLayoutEffect(() => discardDetails(), []);

  // A file or a paired scenario opens without a history entry. A pair that continues mid-run has no question to hide.
  const scenarioId = useSession(({ opened }) => getScenarioId(opened));
  const resetForScenario = useEffectEvent((id: string) => {
    if (isInLesson || hasBegun(session.getState())) return;
    resetDetails(id === getScenarioId(link.scenario) ? link.view.panel : undefined);
  });
  useLayoutEffect(() => resetForScenario(scenarioId), [scenarioId]);
  // This comes last, because the session opens the link's scenario only after these effects.
  useLayoutEffect(() => resetDetails(link.view.panel), [link]);

  // Details would hide the projector's next question from a participant.
  const presented = usePositionStore(({ presented }) => presented && `${presented.step} ${presented.phase}`);
  useLayoutEffect(() => {
    if (!isFollowing || presented === undefined) return;
    discardDetails();
  }, [isFollowing, presented]);

  // On a phone, the sheet would cover an answer that was asked for in it.
  const card = useSidePanel((state) => state.card);
  const hasAnswer = [useRunAnalysisQuery(), useWhyQuery(), card].some((query) => query !== undefined) && isPhone;
  useEffect(() => {
    if (hasAnswer) discardDetails();
  }, [hasAnswer]);

  return useOpenDetails();
}

const hasViolation = ({ frontier }: SessionState): boolean =>
  frontier.invariants.some(({ verdict }) => verdict.kind === 'broken');

/** Whether the run, or either side of a comparison, has violated a guarantee. */
export function useIsViolated(): boolean {
  const first = useSessionStore();
  const second = useSecondSession(first) ?? first;
  return [useUnthrottledSession(first, hasViolation), useUnthrottledSession(second, hasViolation)].includes(true);
}
