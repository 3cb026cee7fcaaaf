import { useLayoutEffect, useRef } from 'react';
import { highlightStore } from '../session/highlightStore.ts';

const NAME_BEFORE_NUMBER =
  /\b(app|client|consumer|coordinator|job|offset|partition|record|server|term|token|worker) (?=\d|$)/gi;
const NUMBER_BEFORE_UNIT = /(\d) (?=m?s\b)/g;

export const keepNumbersAttached = (words: string): string =>
  words.replace(NAME_BEFORE_NUMBER, '$1\u00a0').replace(NUMBER_BEFORE_UNIT, '$1\u00a0');

/** Highlights what a text names, as a caption does. */
export function useHighlight(text: string): void {
  useLayoutEffect(() => {
    const { caption, step } = highlightStore.getState();
    highlightStore.setState({ caption: text, step: undefined });
    return () => highlightStore.setState({ caption, step });
  }, [text]);
}

/** A button that disappears takes the focus with it. The returned element gets it, so that one more Enter does nothing rash. */
export function useFocusRecovery(screen: unknown) {
  const controls = useRef<HTMLDivElement>(null);
  const firstScreen = useRef(screen);
  useLayoutEffect(() => {
    if (screen === firstScreen.current) return;
    firstScreen.current = undefined;
    if (document.activeElement === document.body) controls.current!.focus({ preventScroll: true });
  }, [screen]);
  return controls;
}
