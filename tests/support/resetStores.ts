import { afterAll } from 'vitest';
import { resetTool } from '#page/features/stage/tools/toolStore.ts';
import { closeRunAnalysis, closeWhy, discardCard, discardDetails } from '#page/state/sidePanel/sidePanel.ts';

// Test files share their modules. An answer or Details that one leaves open would cover the next one's panel.
afterAll(() => {
  closeWhy();
  discardCard();
  resetTool();
  closeRunAnalysis();
  discardDetails();
});
