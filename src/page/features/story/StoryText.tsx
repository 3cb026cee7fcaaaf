import { useState } from 'react';
import { plainText } from '#engine/narration/wording.ts';
import { lazyComponent } from '../../ui/index.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import styles from './Story.module.css';
import { splitTerms } from './terms.ts';

const TermPopover = lazyComponent('the definition', () => import('./TermPopover.tsx'), { silent: true });

/** A story's sentences. A technical term opens its definition, unless the `earlier` text on the screen has it. */
export function StoryText({ text, earlier = '' }: { readonly text: string; readonly earlier?: string }) {
  return (
    // A new element for each text gives a translator a whole sentence.
    <span key={text}>
      {splitTerms(plainText(text), earlier).map(({ words, term }, index) =>
        term ? <Term key={index} term={term} words={words} /> : keepNumbersAttached(words),
      )}
    </span>
  );
}

function Term({ term, words }: { readonly term: string; readonly words: string }) {
  const [anchor, setAnchor] = useState<HTMLElement>();
  function close(): void {
    anchor?.focus();
    setAnchor(undefined);
  }
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a button element couldn't break across lines. */}
      <span
        role="button"
        tabIndex={0}
        className={styles.term}
        aria-haspopup="dialog"
        aria-expanded={anchor !== undefined}
        onClick={({ currentTarget }) => setAnchor(anchor ? undefined : currentTarget)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' && event.key !== ' ') return;
          event.preventDefault();
          setAnchor(event.currentTarget);
        }}
      >
        {words}
      </span>
      {anchor && <TermPopover term={term} anchor={anchor} onClose={close} />}
    </>
  );
}
