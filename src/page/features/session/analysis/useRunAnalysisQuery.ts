import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { RunAnalysisQuery } from '../../../state/sidePanel/runAnalysisQuery.ts';
import { useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { useSession } from '../useSession.ts';

/** The user's question about the current run. It survives opening a run from the answer, and shows again on return. */
export function useRunAnalysisQuery(): RunAnalysisQuery | undefined {
  const query = useSidePanel((panel) => panel.analysis);
  // The whole player uses this hook, so without a question an action must not render it again.
  const scenario = useSession((state) => query && state.scenario);
  return query && scenario && isSameScenario(query.scenario, scenario) ? query : undefined;
}
