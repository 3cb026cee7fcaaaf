import type { RunAnalysisQuery } from '../../../state/sidePanel/runAnalysisQuery.ts';
import { OnCallResult } from './OnCallResult.tsx';
import type { RunAnalysisProps } from './types.ts';
import { WeakSpotResults } from './WeakSpotResults.tsx';

/** Shows the answer to a question about the whole run. */
export default function RunAnalysis({ query, ...props }: RunAnalysisProps & { readonly query: RunAnalysisQuery }) {
  switch (query.question) {
    case 'onCall':
      return <OnCallResult query={query} {...props} />;
    case 'vulnerabilities':
      return <WeakSpotResults query={query} {...props} />;
  }
}
