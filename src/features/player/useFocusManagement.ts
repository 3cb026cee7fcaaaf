import { type RefObject, useCallback, useEffect, useRef } from 'react';
import { ANSWER_BUTTONS } from './sidebar/answerButtons.ts';

/** Recovers the keyboard focus when the element that had it is removed. Returns the command that toggles it to the panel. */
export function useFocusManagement(root: RefObject<HTMLElement | null>) {
  const lastFocusedInDrawer = useRef<HTMLElement>(undefined);

  /** Focuses the question while it waits for an answer, and otherwise the primary button, or else Play. */
  const focusNext = useCallback(() => {
    const answers = [...(root.current?.querySelectorAll<HTMLElement>(ANSWER_BUTTONS) ?? [])];
    const isWaiting = answers.length > 0 && answers.every((answer) => answer.getAttribute('aria-pressed') !== 'true');
    const candidates = [...(root.current?.querySelectorAll<HTMLElement>('[data-next]') ?? [])];
    const next = candidates.find((candidate) => !candidate.closest('[data-time-row]')) ?? candidates[0];
    (isWaiting ? answers[0] : next)?.focus();
  }, [root]);

  useEffect(() => {
    const element = root.current;
    // Panels may update a frame after the stage.
    const focusIfLost = () =>
      requestAnimationFrame(() => requestAnimationFrame(() => document.activeElement === document.body && focusNext()));
    const recoverFocus = ({ detail }: MouseEvent) => {
      const isKeyboardClick = detail === 0;
      if (isKeyboardClick) focusIfLost();
    };
    // Tab may leave the page on purpose.
    const recoverFocusAfterKey = ({ key }: KeyboardEvent) => key !== 'Tab' && focusIfLost();
    const rememberDrawerFocus = ({ target }: FocusEvent) => {
      if (target instanceof HTMLElement && target.closest('[data-panel-content]')) lastFocusedInDrawer.current = target;
    };
    element?.addEventListener('click', recoverFocus);
    element?.addEventListener('keydown', recoverFocusAfterKey);
    element?.addEventListener('focusin', rememberDrawerFocus);
    return () => {
      element?.removeEventListener('click', recoverFocus);
      element?.removeEventListener('keydown', recoverFocusAfterKey);
      element?.removeEventListener('focusin', rememberDrawerFocus);
    };
  }, [root, focusNext]);

  /** Moves the focus to where it last was in the panel, or from the panel back to the run. */
  const toggleDrawerFocus = useCallback(() => {
    const drawer = root.current?.querySelector<HTMLElement>('[data-panel-content]:not([hidden])');
    if (!drawer || drawer.contains(document.activeElement)) return focusNext();
    const last = lastFocusedInDrawer.current;
    (last && drawer.contains(last) ? last : drawer).focus();
  }, [root, focusNext]);

  return toggleDrawerFocus;
}
