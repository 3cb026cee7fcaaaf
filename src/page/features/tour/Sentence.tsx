import type { CSSProperties } from 'react';
import { type Phrase, parseSentence } from '#engine/tours/sentence.ts';
import type { Tour } from '#engine/tours/tour.ts';
import { cx, useIsTouchScreen } from '../../ui/index.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import styles from './Sentence.module.css';

/** Words a tour's "tap" for this device. */
export function usePointerWording(): (text: string) => string {
  const isTouchScreen = useIsTouchScreen();
  return (text) => (isTouchScreen ? text : text.replace(/\bTap\b/g, 'Click').replace(/\btap\b/g, 'click'));
}

export function Sentence({ text, tour }: { readonly text: string; readonly tour: Tour }) {
  const reword = usePointerWording();
  const phrases = parseSentence(reword(text), tour);
  return (
    // A new element for each text restarts the animation, and gives a translator a whole sentence.
    <span key={text} className={styles.sentence}>
      {phrases.map(renderPhrase)}
    </span>
  );
}

function renderPhrase({ words, isTerm, ink }: Phrase, index: number) {
  const text = keepNumbersAttached(words);
  if (isTerm) return <strong key={index}>{text}</strong>;
  if (ink === undefined) return text;
  return (
    <b
      key={index}
      className={cx(styles.ink, ink.chip && styles[ink.chip])}
      style={{ '--ink': ink.colour } as CSSProperties}
    >
      {text}
    </b>
  );
}
