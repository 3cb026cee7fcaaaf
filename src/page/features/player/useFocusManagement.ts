import { type RefObject, useCallback, useEffect, useRef } from 'react';
import { runOrDefer } from '../../ui/deferredUpdates.ts';
import { ANSWER_BUTTONS } from './guide/answerButtons.ts';

/** Recovers the keyboard focus when the element that had it is removed. Returns the command that toggles it to the panel. */
export function useFocusManagement(root: RefObject<HTMLElement | null>) {
  const lastFocusedInDetails = useRef<HTMLElement>(undefined);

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
    const checkInNextFrame = () => requestAnimationFrame(() => document.activeElement === document.body && focusNext());
    // The event has yet to reach its handler, and the panels may update after the paint.
    const focusIfLost = () => requestAnimationFrame(() => runOrDefer(checkInNextFrame));
    const recoverFocus = ({ detail }: MouseEvent) => {
      const isKeyboardClick = detail === 0;
      if (isKeyboardClick) focusIfLost();
    };
    // Tab may leave the page on purpose.
    const recoverFocusAfterKey = ({ key }: KeyboardEvent) => key !== 'Tab' && focusIfLost();
    const rememberDetailsFocus = ({ target }: FocusEvent) => {
      if (target instanceof HTMLElement && target.closest('[data-panel-content]'))
        lastFocusedInDetails.current = target;
    };
    element?.addEventListener('click', recoverFocus);
    element?.addEventListener('keydown', recoverFocusAfterKey);
    element?.addEventListener('focusin', rememberDetailsFocus);
    return () => {
      element?.removeEventListener('click', recoverFocus);
      element?.removeEventListener('keydown', recoverFocusAfterKey);
      element?.removeEventListener('focusin', rememberDetailsFocus);
    };
  }, [root, focusNext]);

  /** Moves the focus to where it last was in the panel, or from the panel back to the run. */
  const toggleDetailsFocus = useCallback(() => {
    const details = root.current?.querySelector<HTMLElement>('[data-panel-content]:not([hidden])');
    if (!details || details.contains(document.activeElement)) return focusNext();
    const last = lastFocusedInDetails.current;
    (last && details.contains(last) ? last : details).focus();
  }, [root, focusNext]);

  return toggleDetailsFocus;
}
