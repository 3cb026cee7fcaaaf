import { useEffect, useEffectEvent } from 'react';
import { isTyping } from '../../ui/index.ts';
import { areSingleKeysEnabled } from '../session/singleKeys.ts';

/** A shift's dialog is a page of its own. */
const OVERLAYS = 'dialog[open]:not([data-has-screens]), [role="menu"]';
/** These keep the focus after a click, but take no text. */
const CONTROLS = '[type="range"], [type="radio"], [type="checkbox"]';

/** Binds a single key of the projector, by its `KeyboardEvent.code`. Without `onPress`, the key is left alone. */
export function useRoomKey(code: string, onPress: (() => void) | undefined): void {
  const handleKey = useEffectEvent((event: KeyboardEvent) => {
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
    const isOnControl = event.target instanceof Element && event.target.matches(CONTROLS);
    if (event.code !== code || hasModifier || event.repeat || !onPress || !areSingleKeysEnabled()) return;
    if (event.defaultPrevented || (isTyping(event.target) && !isOnControl) || document.querySelector(OVERLAYS)) return;
    event.preventDefault();
    onPress();
  });
  useEffect(() => {
    window.addEventListener('keydown', handleKey);
    return () => window.removeEventListener('keydown', handleKey);
  }, []);
}
