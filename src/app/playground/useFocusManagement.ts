import { type RefObject, useCallback, useEffect, useRef } from 'react';

/** Moves the keyboard focus within the playground, and recovers it when the button that had it is removed. */
export function useFocusManagement(root: RefObject<HTMLElement | null>) {
  const lastFocusedInDrawer = useRef<HTMLElement>(undefined);

  /** Focuses the question while it waits for an answer, and otherwise Play. */
  const focusNext = useCallback(() => {
    requestAnimationFrame(() => root.current?.querySelector<HTMLElement>('[data-next]')?.focus());
  }, [root]);

  useEffect(() => {
    const element = root.current;
    const recoverFocus = ({ detail }: MouseEvent) => {
      const isKeyboardClick = detail === 0;
      if (isKeyboardClick) requestAnimationFrame(() => document.activeElement === document.body && focusNext());
    };
    const rememberDrawerFocus = ({ target }: FocusEvent) => {
      if (target instanceof HTMLElement && target.closest('aside')) lastFocusedInDrawer.current = target;
    };
    element?.addEventListener('click', recoverFocus);
    element?.addEventListener('focusin', rememberDrawerFocus);
    return () => {
      element?.removeEventListener('click', recoverFocus);
      element?.removeEventListener('focusin', rememberDrawerFocus);
    };
  }, [root, focusNext]);

  /** Moves the focus to where it last was in the open drawer, or from the drawer back to the run. */
  const toggleDrawerFocus = useCallback(() => {
    const drawer = root.current?.querySelector('aside');
    if (!drawer || drawer.contains(document.activeElement)) return focusNext();
    const last = lastFocusedInDrawer.current;
    (last?.isConnected ? last : drawer).focus();
  }, [root, focusNext]);

  return { focusNext, toggleDrawerFocus };
}
