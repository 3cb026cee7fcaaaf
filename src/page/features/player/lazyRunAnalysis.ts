import type { RunAnalysisQuery } from '../../state/sidePanel/runAnalysisQuery.ts';
import { lazyComponent } from '../../ui/index.ts';
import type { RunAnalysisProps } from '../why/analysis/types.ts';

/** The answer to a question about the whole run: an on-call round's result, or the fault sweep. */
export const RunAnalysis = lazyComponent<RunAnalysisProps & { readonly query: RunAnalysisQuery }>(
  'the answer',
  () => import('../why/analysis/RunAnalysis.tsx'),
);
