import { type KeyboardEvent, useId, useRef, useState } from 'react';
import { clamp } from '#common/utils/math.ts';
import { useIsUnsaved } from '../../state/storage.ts';
import { type HelpSection, useHelpSection } from '../../ui/index.ts';
import { useRoom } from '../lessons/roomStore.ts';
import { MAX_HANDS } from './handRecord.ts';
import styles from './Room.module.css';
import { useRoomKey } from './useRoomKey.ts';

const HELP: HelpSection = {
  title: 'On the screen',
  rows: [{ keys: ['H'], description: 'Enter a show of hands, or the result of a poll' }],
};

/** An empty field counts nobody. Undefined for anything but a whole number within the limit. */
function parseCount(text: string): number | undefined {
  const count = Number(text);
  return /^\s*\d*\s*$/.test(text) && count <= MAX_HANDS ? count : undefined;
}

/** A field for each answer. Every keystroke is saved, because a clicker leads on without leaving the field. */
export function HandFields({ answerCount }: { readonly answerCount: number }) {
  const id = useId();
  const group = useRef<HTMLFieldSetElement>(null);
  const { counts = [], byHand } = useRoom() ?? {};
  const isUnsaved = useIsUnsaved(byHand?.storageKey ?? '');
  /** The texts that are being typed, or were refused. */
  const [drafts, setDrafts] = useState<{ readonly [index: number]: string | undefined }>({});
  /** A refused text falls back to this, and not to its first digits. */
  const countAtFocus = useRef(0);
  useHelpSection(HELP);
  useRoomKey('KeyH', () => group.current?.querySelector('input')?.focus());
  const indexes = Array.from({ length: answerCount }, (_, index) => index);
  const isRefused = (index: number) => parseCount(drafts[index] ?? '') === undefined;

  function enter(index: number, text: string): void {
    setDrafts({ ...drafts, [index]: text });
    const count = parseCount(text) ?? countAtFocus.current;
    byHand?.setCounts(indexes.map((other) => (other === index ? count : (counts[other] ?? 0))));
  }
  function handleKey(event: KeyboardEvent<HTMLElement>, index: number): void {
    const primary = (group.current?.closest('dialog') ?? document).querySelector<HTMLElement>('[data-primary]');
    if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      const change = event.key === 'ArrowUp' ? 1 : -1;
      enter(index, String(clamp((counts[index] ?? 0) + change, 0, MAX_HANDS)));
    } else if (event.key === 'Enter') {
      const next = group.current?.querySelectorAll('input')[index + 1] ?? primary;
      if (!isRefused(index)) next?.focus();
    } else if (event.key === 'Escape') {
      setDrafts({});
      event.currentTarget.blur();
      primary?.focus();
    } else return;
    event.preventDefault();
  }
  function getProblem(): string | undefined {
    if (indexes.some(isRefused)) return `Enter the number of people, from 0 to ${MAX_HANDS}.`;
    if (isUnsaved && counts.length > 0)
      return 'This browser can’t save the numbers. Press “Keep this workshop” before you close this tab.';
    return undefined;
  }
  const problem = getProblem();
  return (
    <fieldset ref={group} className={styles.hands} aria-labelledby={id}>
      <span id={id} title="Optional: enter how many people chose each answer, in the room or in a poll (H)">
        Show of hands
      </span>
      {indexes.map((index) => (
        <label key={index}>
          {index + 1}
          <input
            type="text"
            inputMode="numeric"
            autoComplete="off"
            aria-label={`People for answer ${index + 1}`}
            aria-keyshortcuts={index === 0 ? 'H' : undefined}
            aria-invalid={isRefused(index) || undefined}
            aria-describedby={isRefused(index) ? `${id}-problem` : undefined}
            value={drafts[index] ?? counts[index]?.toString() ?? ''}
            onChange={({ target }) => enter(index, target.value)}
            onKeyDown={(event) => handleKey(event, index)}
            onFocus={({ target }) => {
              countAtFocus.current = counts[index] ?? 0;
              target.select();
            }}
            onBlur={() => isRefused(index) || setDrafts((latest) => ({ ...latest, [index]: undefined }))}
          />
        </label>
      ))}
      {problem && (
        <p id={`${id}-problem`} className={styles.problem} role="alert">
          {problem}
        </p>
      )}
    </fieldset>
  );
}
