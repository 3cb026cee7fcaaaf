import type { MouseEvent } from 'react';
import { useStoryHref } from '../../features/session/useStoryHref.ts';
import type { LinkView } from '../../simulation/scenarios/linkFormat.ts';
import { LinkButton } from '../../ui/index.ts';
import styles from './EmbedLayout.module.css';

/** Opens the story of an embedded playground in the same frame. */
export function StoryLink({ linkView }: { readonly linkView: LinkView }) {
  const href = useStoryHref(linkView);
  if (href === undefined) return null;
  const open = (event: MouseEvent) => {
    event.preventDefault();
    // Replace the entry, because the Back button belongs to the host page.
    location.replace(href);
  };
  return (
    <LinkButton className={styles.story} href={href} onClick={open}>
      What happened?
    </LinkButton>
  );
}
