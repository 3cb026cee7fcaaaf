import { lazyComponent } from '../../ui/index.ts';
import type { RunAnalysisQuery } from '../panels/RunAnalysis/runAnalysisStore.ts';
import type { RunAnalysisProps } from '../panels/RunAnalysis/types.ts';

/** The answer to a question about the whole run: the fixes, or the fault sweep. */
export const RunAnalysis = lazyComponent<RunAnalysisProps & { readonly query: RunAnalysisQuery }>(
  'the answer',
  () => import('../panels/RunAnalysis/RunAnalysis.tsx'),
);
