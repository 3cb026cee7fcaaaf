import { type ReactNode, useLayoutEffect, useMemo } from 'react';
import { canBePlayground } from '../../playback/playground.ts';
import { microsToMs } from '../../simulation/kernel/time.ts';
import type { OpenedLink } from '../../simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '../../simulation/scenarios/playgroundPreset.ts';
import { openLink } from '../../state/openLink.ts';
import { PLAYGROUND_PANEL_ID } from '../../state/panelIds.ts';
import { queryToLink } from '../../state/queryLink.ts';
import { toStoryRequest } from '../../stories/storyRequest.ts';
import { Lazy } from '../../ui/index.ts';
import { useStory } from '../session/analysis/useStory.ts';
import { StoryPlayer } from './StoryPlayer.tsx';

type Props = { readonly link: string; readonly siteMenu: ReactNode };

/** `#/story?…`, with the keys of `#/play`. */
export default function StoryPage({
  query,
  siteMenu,
}: {
  readonly query: URLSearchParams;
  readonly siteMenu: ReactNode;
}) {
  const link = queryToLink(query);
  const opening = useMemo(() => openLink(link), [link]);
  if (opening.ok !== undefined) return <LoadedStory key={link} link={link} siteMenu={siteMenu} />;
  return (
    <Lazy key={link} name={opening.missingWorld.name} module={opening.missingWorld}>
      {() => <LoadedStory link={link} siteMenu={siteMenu} />}
    </Lazy>
  );
}

const hasStory = ({ scenario, view }: OpenedLink): boolean =>
  (isPlaygroundPreset(scenario) || view.panel === PLAYGROUND_PANEL_ID) && canBePlayground(scenario);

/** A link without a story goes on to the player, which also says what's wrong with a damaged one. */
function LoadedStory({ link, siteMenu }: Props) {
  const opened = useMemo(() => {
    const result = openLink(link);
    if (!result.ok || !hasStory(result.value)) return undefined;
    const { scenario, view } = result.value;
    const request = toStoryRequest(scenario, view.viewMs);
    const playgroundView = { ...view, ui: undefined, viewMs: view.viewMs ?? microsToMs(request.endMicros) };
    return { request, view: playgroundView, isEmbedded: view.ui === 'stage' };
  }, [link]);
  const draft = useStory(opened?.request);
  useLayoutEffect(() => {
    if (opened === undefined) location.replace(link);
  }, [opened, link]);
  return opened && <StoryPlayer {...opened} {...draft} siteMenu={siteMenu} />;
}
