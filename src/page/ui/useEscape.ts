import { useEffect, useRef } from 'react';
import { isTyping } from './help.ts';

/** Stack of close handlers, the most recently opened last. */
const closeHandlers: (() => void)[] = [];

function onKeyDown(event: KeyboardEvent): void {
  // A native dialog handles Escape itself, and in a text field Escape closes the suggestions.
  const isOnRadio = event.target instanceof HTMLInputElement && event.target.type === 'radio';
  if (!isUnhandledEscape(event) || (isTyping(event.target) && !isOnRadio)) return;
  event.preventDefault();
  closeHandlers.at(-1)?.();
}

/** Whether this is an Escape that nothing else handles, so that one key press closes only one thing. */
export const isUnhandledEscape = (event: Pick<KeyboardEvent, 'key' | 'defaultPrevented'>): boolean =>
  event.key === 'Escape' && !event.defaultPrevented && document.querySelector('dialog[open]') === null;

/** Calls `onClose` on Escape, unless something else was opened later. */
export function useEscape(onClose: () => void): void {
  const latest = useRef(onClose);
  latest.current = onClose;
  useEffect(() => {
    const close = () => latest.current();
    if (closeHandlers.push(close) === 1) window.addEventListener('keydown', onKeyDown);
    return () => {
      closeHandlers.splice(closeHandlers.indexOf(close), 1);
      if (closeHandlers.length === 0) window.removeEventListener('keydown', onKeyDown);
    };
  }, []);
}
