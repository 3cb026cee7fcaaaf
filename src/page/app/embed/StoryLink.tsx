import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { useStoryHref } from '../../features/session/useStoryHref.ts';
import { LinkButton } from '../../ui/index.ts';

/** Opens the story of an embedded playground on the full page. */
export default function StoryLink({ linkView: { ui: _, ...view } }: { readonly linkView: LinkView }) {
  return (
    <LinkButton data-story-link="" href={useStoryHref(view)} target="_blank" rel="noopener">
      What happened?
    </LinkButton>
  );
}
