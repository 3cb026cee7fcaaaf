import { useLayoutEffect } from 'react';
import { highlightStore } from '../session/highlightStore.ts';
import { useSession } from '../session/useSession.ts';

/** Has the picture highlight what this text names. */
export function usePictureHighlight(text: string): void {
  const side = useSession((state) => state.side);
  useLayoutEffect(() => {
    highlightStore.setState({ step: { text, side } });
    return () => highlightStore.setState({ step: undefined });
  }, [text, side]);
}
