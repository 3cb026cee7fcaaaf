import { Button } from '../../ui/index.ts';
import styles from './ShareDialog.module.css';
import type { SharedStory } from './types.ts';

type Props = { readonly story: SharedStory; readonly onEdit: () => void };

/** What the story's readers see first. */
export function StoryHeadline({ story: { headline, isDrafting }, onEdit }: Props) {
  const placeholder = isDrafting
    ? 'Working out what happened …'
    : 'Lockstep couldn’t write a headline for this run, but you can still share it.';
  return (
    <div className={styles.told}>
      <p
        dir="auto"
        className={styles.headline}
        aria-live="polite"
        data-headline={headline === undefined ? undefined : ''}
      >
        {headline ?? placeholder}
      </p>
      <Button onClick={onEdit}>Edit the story</Button>
    </div>
  );
}
