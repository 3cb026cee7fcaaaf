import { useStoryHref } from '../../features/session/useStoryHref.ts';
import type { LinkView } from '../../simulation/scenarios/linkFormat.ts';
import { LinkButton } from '../../ui/index.ts';
import styles from './EmbedLayout.module.css';

/** Opens the story of an embedded playground on the full page. */
export function StoryLink({ linkView: { ui: _, ...view } }: { readonly linkView: LinkView }) {
  return (
    <LinkButton className={styles.story} href={useStoryHref(view)} target="_blank" rel="noopener">
      What happened?
    </LinkButton>
  );
}
