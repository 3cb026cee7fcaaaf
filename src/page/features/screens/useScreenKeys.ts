import { useEffect, useEffectEvent } from 'react';
import { isTyping } from '../../ui/index.ts';

/** A clicker sends one of these. */
const NEXT_KEYS = ['ArrowRight', 'ArrowDown', 'PageDown'];
const BACK_KEYS = ['ArrowLeft', 'ArrowUp', 'PageUp'];
/** These belong to the control that has the focus, if one has. */
const PRESS_KEYS = [' ', 'Enter'];

/** These belong to a text that has the focus and doesn't fit. */
const SCROLL_KEYS = ['ArrowDown', 'ArrowUp', ' '];

const OVERLAYS = 'dialog:not([data-has-screens]), [role="menu"]';

type Action = (() => void) | undefined;

export type ScreenKeys = {
  readonly next: Action;
  readonly back: Action;
  findOtherAction?(key: string): Action;
  /** The screens are in a dialog, and take its keys. */
  readonly isInDialog?: boolean;
};

/** Moves between screens with a keyboard or a clicker. */
export function useScreenKeys({ next, back, findOtherAction, isInDialog = false }: ScreenKeys): void {
  function findAction({ key, target }: KeyboardEvent): Action {
    const text = target instanceof Element ? target.closest('[data-scrolls]') : null;
    const isScrolling = text !== null && text.scrollHeight > text.clientHeight + 1;
    if (isScrolling && SCROLL_KEYS.includes(key)) return undefined;
    const isOnControl = target instanceof Element && target.closest('button, a, summary') !== null;
    if (NEXT_KEYS.includes(key) || (PRESS_KEYS.includes(key) && !isOnControl)) return next;
    return BACK_KEYS.includes(key) ? back : findOtherAction?.(key);
  }
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const { target } = event;
    const isInOverlay = !isInDialog && target instanceof Element && target.closest(OVERLAYS) !== null;
    const isModified = event.ctrlKey || event.metaKey || event.altKey;
    // A slider takes only the keys that move it, and a field of one line has no pages.
    const isFreeKey = target instanceof HTMLInputElement && (target.type === 'range' || event.key.startsWith('Page'));
    if (event.defaultPrevented || isModified || isInOverlay || (isTyping(target) && !isFreeKey)) return;
    const action = findAction(event);
    // A key that is held down would race through the screens, also on a button.
    if (action !== undefined || (event.repeat && event.key === 'Enter')) event.preventDefault();
    if (!event.repeat) action?.();
  });
  useEffect(() => {
    // A menu's button has the focus again after a choice, and a clicker's arrow would reopen the menu.
    function onMenuButtonKey(event: KeyboardEvent): void {
      const isOnMenuButton = event.target instanceof Element && event.target.matches('[aria-haspopup="menu"]');
      if (!isOnMenuButton || !event.key.startsWith('Arrow')) return;
      event.stopPropagation();
      onKeyDown(event);
    }
    const listening = new AbortController();
    window.addEventListener('keydown', onMenuButtonKey, { capture: true, signal: listening.signal });
    window.addEventListener('keydown', onKeyDown, { signal: listening.signal });
    return () => listening.abort();
  }, []);
}
