import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { createLink } from '../../state/links.ts';
import { writeStoryLink } from '../../state/storyLink.ts';
import { useSession } from './useSession.ts';

/** The story of a run from a link. It ends at the link's moment, wherever the user has looked since, until they change the run. */
export function useStoryHref(linkView: LinkView): string | undefined {
  const scenario = useSession((state) => (state.edited ? state.scenario : state.opened));
  const viewMs = useSession(({ edited, viewMicros }) => (edited ? microsToMs(viewMicros) : linkView.viewMs));
  return writeStoryLink({ scenario, isPlayground: true }, { ...linkView, viewMs }, createLink);
}
