import type { EffectText } from '../../../forks/effect.ts';
import styles from './Scoreboard.module.css';

/** A sentence in which the gain or the price of a change has its colour. */
export function EffectSentence({ text, effect }: { readonly text: string; readonly effect: EffectText }) {
  const isEnding = (phrase: string | undefined) => phrase && text.toLowerCase().endsWith(`${phrase.toLowerCase()}.`);
  const ending = [effect.gain, effect.price].find(isEnding);
  if (ending === undefined) return text;
  const start = text.length - `${ending}.`.length;
  return (
    <>
      {text.slice(0, start)}
      <span className={ending === effect.gain ? styles.gain : styles.price}>{text.slice(start)}</span>
    </>
  );
}
