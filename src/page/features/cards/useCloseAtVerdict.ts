import { useEffect } from 'react';
import { usePositionStore } from '../../state/positionStore.ts';
import { discardCard } from '../../state/sidePanel/sidePanel.ts';

/** Closes the card when the run decides its bet, because the card would cover the verdict. */
export function useCloseAtVerdict(): void {
  useEffect(
    () =>
      usePositionStore.subscribe(({ shown }, before) => {
        if (shown?.phase === 'verdict' && before.shown?.phase === 'run') discardCard();
      }),
    [],
  );
}
