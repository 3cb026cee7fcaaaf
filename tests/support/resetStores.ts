import { afterAll } from 'vitest';
import { discardCard } from '../../src/features/panels/Cards/cardActions.ts';
import { setOpenDetails } from '../../src/features/panels/detailsStore.ts';
import { closeRunAnalysis } from '../../src/features/panels/RunAnalysis/runAnalysisQueries.ts';
import { resetTool } from '../../src/features/panels/toolStore.ts';
import { closeWhy } from '../../src/features/panels/whyStore.ts';

// Test files share their modules. An answer or Details that one leaves open would cover the next one's panel.
afterAll(() => {
  closeWhy();
  discardCard();
  resetTool();
  closeRunAnalysis();
  setOpenDetails(undefined);
});
