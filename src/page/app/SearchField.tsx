import { type ClipboardEvent, type KeyboardEvent, type RefObject, useEffect, useEffectEvent, useRef } from 'react';
import { cx, isTyping, SearchIcon } from '../ui/index.ts';
import styles from './SearchField.module.css';

/** An input drops the line breaks of its value, which would glue words together. */
export const joinLines = (text: string): string => text.replace(/[\r\n]+/g, ' ');

type SearchFieldProps = {
  readonly size: 'small' | 'large';
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly onSubmit: () => void;
  readonly ref?: RefObject<HTMLInputElement | null>;
};

/** The site's search field. A page has at most one, and the key `/` focuses it. */
export function SearchField({ size, value, onChange, onSubmit, ref }: SearchFieldProps) {
  const ownRef = useRef<HTMLInputElement>(null);
  const input = ref ?? ownRef;

  const onShortcut = useEffectEvent((event: globalThis.KeyboardEvent) => {
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    if (event.key !== '/' || hasModifier || isTyping(event.target) || document.querySelector('dialog[open]')) return;
    event.preventDefault();
    input.current!.focus();
    input.current!.select();
    // A narrow header hides its field, so the search opens on its own page.
    if (document.activeElement !== input.current) onSubmit();
  });
  useEffect(() => {
    window.addEventListener('keydown', onShortcut);
    return () => window.removeEventListener('keydown', onShortcut);
  }, []);

  const onKeyDown = ({ key, nativeEvent }: KeyboardEvent) => {
    if (nativeEvent.isComposing) return;
    if (key === 'Enter') onSubmit();
    if (key === 'Escape') onChange('');
  };

  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const pasted = event.clipboardData.getData('text');
    const line = joinLines(pasted);
    if (line === pasted) return;
    event.preventDefault();
    const field = event.currentTarget;
    field.setRangeText(line, field.selectionStart!, field.selectionEnd!, 'end');
    onChange(field.value);
  };

  return (
    // biome-ignore lint/a11y/useSemanticElements: the oldest browsers that we support have no search element.
    <div role="search" className={cx(styles.search, styles[size])}>
      <SearchIcon size={size === 'large' ? 20 : 16} />
      <input
        ref={input}
        type="search"
        aria-label="Search"
        aria-keyshortcuts="/"
        placeholder="Search an error, symptom or topic"
        enterKeyHint="search"
        autoCapitalize="none"
        spellCheck={false}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={onKeyDown}
        onPaste={onPaste}
      />
      <span aria-hidden="true">{value === '' ? '/' : 'Esc'}</span>
    </div>
  );
}
