import { useEffect } from 'react';
import type { Session } from '../../playback/session.ts';
import { discardCard } from '../panels/Cards/cardActions.ts';
import { setCutPreview } from '../panels/cutPreviewStore.ts';
import { closeRunAnalysis } from '../panels/RunAnalysis/runAnalysisQueries.ts';
import { closeWhy } from '../panels/whyStore.ts';

/** Closes the panels that belong to a run when another one opens, or when the user leaves the player. */
export function useClosePanels(session: Session): void {
  useEffect(() => {
    const unsubscribe = session.subscribe(({ opened }, { opened: before }) => {
      if (opened === before) return;
      closeWhy();
      setCutPreview();
      // Trying a fix opens a variant of the run, and Back returns to the list of fixes.
      const isVariant = opened.world === before.world && opened.preset === before.preset;
      if (!isVariant) closeRunAnalysis();
    });
    return () => {
      unsubscribe();
      discardCard();
      closeWhy();
      closeRunAnalysis();
    };
  }, [session]);
}
