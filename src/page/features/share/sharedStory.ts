import { useMemo } from 'react';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { differingParameters } from '#engine/simulation/scenarios/scenario.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { PLAYGROUND_PANEL_ID } from '../../state/panelIds.ts';
import { useStory } from '../session/analysis/useStory.ts';
import { findCurrentHeadline, openStory } from '../story/openedStory.ts';
import { createSharedStoryLink } from './sharedLink.ts';
import type { SharedStory } from './types.ts';

/** An untouched setup has a story too, but its sender more likely means “try this”. */
export function hasSomethingToTell({ isPlayground, scenario }: SessionState): boolean {
  if (scenario.story !== undefined) return true;
  if (!isPlayground) return false;
  const setup = isPlaygroundPreset(scenario) ? getLoadedPreset(scenario.preset) : undefined;
  if (setup === undefined) return true;
  return scenario.script.length > 0 || Object.keys(differingParameters(scenario, setup)).length > 0;
}

export const canShareStory = ({ isPlayground, scenario, stops }: SessionState): boolean =>
  isPlayground || scenario.story !== undefined || stops.length > 0;

/** The story's link is there immediately, and its headline and its table once a worker has drafted them. */
export function useSharedStory(snapshot: SessionState, isWanted: boolean): SharedStory | undefined {
  const planned = useMemo(() => (isWanted ? planStory(snapshot) : undefined), [snapshot, isWanted]);
  const { story, table, progress, tableProgress } = useStory(planned?.request);
  const headline = planned?.ownHeadline ?? story?.headline;
  const isDrafting = headline === undefined && progress !== undefined;
  const isTabulating = (progress ?? tableProgress) !== undefined;
  return useMemo(
    () => planned && { ...planned, headline, isDrafting, table, isTabulating },
    [planned, headline, isDrafting, table, isTabulating],
  );
}

/** Whether pictures and clips have a headline, or are waiting for one. */
export const hasHeadline = (story: SharedStory | undefined): boolean =>
  story !== undefined && (story.isDrafting || story.headline !== undefined);

function planStory(snapshot: SessionState) {
  const viewMs = microsToMs(Math.round(snapshot.viewMicros));
  const panel = snapshot.isPlayground ? PLAYGROUND_PANEL_ID : undefined;
  const opened = openStory({ scenario: snapshot.scenario, view: { viewMs, panel } });
  // A later end withholds more of the story.
  const links = createSharedStoryLink({ ...snapshot, scenario: opened.scenario }, viewMs);
  if (links === undefined) return undefined;
  const ownHeadline = findCurrentHeadline(opened);
  const { request } = opened;
  const { scenario, endMicros } = request;
  const endsNow = endMicros === Math.round(snapshot.viewMicros);
  const ending = endsNow ? snapshot : { ...snapshot, scenario, viewMicros: endMicros, stoppedBecause: undefined };
  return { ...links, ownHeadline, request: opened.isPlayground ? request : undefined, ending };
}
