import { useState } from 'react';
import { useStored } from '../../state/storage.ts';
import { listTextKeys } from '../../state/texts/savedText.ts';
import { STORY_PREFIX } from '../../state/texts/textKeys.ts';
import { lazyComponent } from '../../ui/index.ts';
import page from './page.module.css';

const SavedStories = lazyComponent('your stories', () => import('../../features/authoring/story/SavedStories.tsx'), {
  silent: true,
});

/** The stories saved in this browser, if there are any. It stays after the last one is deleted, so that this can be undone. */
export function YourStories() {
  const hasStories = useStored(() => listTextKeys(STORY_PREFIX).length > 0);
  const [hadStories, setHadStories] = useState(false);
  if (hasStories && !hadStories) setHadStories(true);
  if (!hadStories) return null;
  return (
    <section aria-labelledby="your-stories">
      <h2 id="your-stories" className={page.heading}>
        Your stories
      </h2>
      <SavedStories />
    </section>
  );
}
