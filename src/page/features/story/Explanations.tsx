import type { Story } from '#runs/stories/story.ts';
import { StoryText } from './StoryText.tsx';

/** A draft's *Why* and *What helps*. `earlier` is the text above them. */
export function Explanations({ why, help, earlier }: Pick<Story, 'why' | 'help'> & { readonly earlier: string }) {
  return (
    <>
      {why && (
        <p data-explanation="why">
          <b>Why:</b> <StoryText text={why} earlier={earlier} />
        </p>
      )}
      {help && (
        <p data-explanation="help">
          <b>What helps:</b> <StoryText text={help} earlier={`${earlier} ${why ?? ''}`} />
        </p>
      )}
    </>
  );
}
