import { splitTimeLinks } from '#engine/narration/wording.ts';
import { usePauseAndSeek } from '../session/parts/usePauseAndSeek.ts';
import styles from './TimedText.module.css';

const LEADING_PUNCTUATION = /^[.,:;)]+/;

/** Renders sentences with each time (`timeLink`) as a seek link. */
export function TimedText({ text, onSeek }: { readonly text: string; readonly onSeek?: () => void }) {
  const jump = usePauseAndSeek();
  const parts = splitTimeLinks(text);
  return parts.map(({ text: part, atMicros }, index) =>
    atMicros === undefined ? (
      index === 0 ? (
        part
      ) : (
        part.replace(LEADING_PUNCTUATION, '')
      )
    ) : (
      // A line may break after a button, which would leave a comma at the start of the next one.
      <span key={index} className={styles.unbroken}>
        <button
          type="button"
          className={styles.timeLink}
          onClick={() => {
            jump(atMicros);
            onSeek?.();
          }}
        >
          {part}
        </button>
        {parts[index + 1]?.text.match(LEADING_PUNCTUATION)?.[0]}
      </span>
    ),
  );
}
