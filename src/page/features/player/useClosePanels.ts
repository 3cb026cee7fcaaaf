import { useEffect, useLayoutEffect } from 'react';
import type { Session } from '#runs/playback/session.ts';
import { closeRunAnalysis, closeWhy, discardCard } from '../../state/sidePanel/sidePanel.ts';
import { setCutPreview } from '../stage/cutPreviewStore.ts';

/** Closes the panels that belong to a run when another one opens, or when the user leaves the player. */
export function useClosePanels(session: Session): void {
  // A passive effect would clean up too late, and discard the card that the next page's link has opened.
  useLayoutEffect(() => discardCard, []);
  useEffect(() => {
    const unsubscribe = session.subscribe(({ opened }, { opened: before }) => {
      if (opened === before) return;
      closeWhy();
      setCutPreview();
      // The fault sweep opens variants of the run, and Back returns to it.
      const isVariant = opened.world === before.world && opened.preset === before.preset;
      if (!isVariant) closeRunAnalysis();
    });
    return () => {
      unsubscribe();
      closeWhy();
      closeRunAnalysis();
    };
  }, [session]);
}
