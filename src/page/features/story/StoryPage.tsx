import { useLayoutEffect, useMemo } from 'react';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import { queryToLink } from '../../state/queryLink.ts';
import { hasStory } from '../../state/storyLink.ts';
import { useStory } from '../session/analysis/useStory.ts';
import { WaitingPage } from './DraftStatus.tsx';
import { type OpenedStory, openStory } from './openedStory.ts';
import { StoryPlayer, type StoryPlayerProps } from './StoryPlayer.tsx';
import { useTimedStops } from './useTimedStops.ts';
import { openAddress, WithWorld } from './WithWorld.tsx';

type Props = Pick<StoryPlayerProps, 'siteMenu' | 'renderByline'>;

/** A story for its readers. `query` has the keys of `#/play`. */
export function StoryPage({ query, ...props }: Props & { readonly query: URLSearchParams }) {
  const link = queryToLink(query);
  return (
    <WithWorld key={link} open={() => openAddress(query)}>
      {(result) => (result.ok ? <Story link={link} opening={result.value} {...props} /> : <Player link={link} />)}
    </WithWorld>
  );
}

/** A link without a story goes on to the player, which also says what's wrong with a damaged one. */
function Player({ link }: { readonly link: string }) {
  useLayoutEffect(() => location.replace(link), [link]);
  return null;
}

function Story({ link, opening, ...props }: Props & { readonly link: string; readonly opening: OpenedLink }) {
  const opened = useMemo(() => openStory(opening), [opening]);
  if (!hasStory(opened)) return <Player link={link} />;
  return <Reader opened={opened} isEmbedded={opening.view.ui === 'stage'} {...props} />;
}

function Reader({ opened, ...rest }: Props & { readonly opened: OpenedStory; readonly isEmbedded: boolean }) {
  const draft = useStory(opened.isPlayground ? opened.request : undefined);
  const { timed, progress } = useTimedStops(opened, draft.limit !== undefined);
  if (timed === undefined) return <WaitingPage progress={progress} />;
  return <StoryPlayer opened={opened} stops={timed.stops} {...draft} {...rest} />;
}
