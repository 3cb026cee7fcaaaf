import { afterAll } from 'vitest';
import { setOpenDrawer } from '../../src/features/panels/drawerStore.ts';
import { closeRunAnalysis } from '../../src/features/panels/RunAnalysis/runAnalysisQueries.ts';
import { setTool } from '../../src/features/panels/toolStore.ts';
import { closeWhy } from '../../src/features/panels/whyStore.ts';

// Test files share their modules. An answer or a drawer that one leaves open would cover the next one's panel.
afterAll(() => {
  closeWhy();
  setTool('inspect');
  closeRunAnalysis();
  setOpenDrawer(undefined);
});
