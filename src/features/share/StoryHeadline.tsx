import styles from './ShareDialog.module.css';
import type { SharedStory } from './types.ts';

/** What the story's readers see first. */
export function StoryHeadline({ story: { headline, isDrafting } }: { readonly story: SharedStory }) {
  const placeholder = isDrafting
    ? 'Working out what happened …'
    : 'Lockstep couldn’t write a headline for this run, but you can still share it.';
  return (
    <p className={styles.headline} aria-live="polite" data-headline={headline === undefined ? undefined : ''}>
      {headline ?? placeholder}
    </p>
  );
}
