import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { SingleFault } from '#runs/analysis/faultSweep/singleFault.ts';
import type { Session } from '#runs/playback/session.ts';
import { withResolvedTargets } from '#runs/playback/targets.ts';
import type { RunAnalysisQuery } from '../../../state/sidePanel/runAnalysisQuery.ts';
import { closeRunAnalysis, sendToPanel, useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { getEventLimit, requestDedicatedAnalysis } from './analysisClient.ts';

/** Asks at which times a single fault would break an invariant that currently holds. */
export function queryWeakSpots(session: Session, fault: SingleFault): void {
  const { scenario, side, frontier, autoPause, selectSide } = session.getState();
  const run = withResolvedTargets(frontier, getSideScenario(scenario, side));
  const query: RunAnalysisQuery = { scenario, side, run, fault, state: 'looking', strips: [] };
  autoPause();
  selectSide(side);
  sendToPanel({ type: 'analysis.open', query, effect: () => search(session, query) });
}

const updateQuery = (update: Partial<RunAnalysisQuery>): void => sendToPanel({ type: 'analysis.update', update });

/** Returns the function that ends the search. */
function search(session: Session, { scenario, run, fault }: RunAnalysisQuery): () => void {
  // An edit ends the search. Opening another run doesn't, because Back returns from that run to the sweep.
  const { opened } = session.getState();
  const unsubscribe = session.subscribe((state) => {
    const isEdited = state.opened === opened && state.scenario !== scenario;
    if (isEdited && useSidePanel.getState().analysis?.state === 'looking') closeRunAnalysis();
  });
  const stopWorker = requestDedicatedAnalysis({ kind: 'vulnerabilities', scenario: run, fault }, (message) => {
    if (message.kind === 'vulnerabilities')
      updateQuery({ strips: message.strips, state: message.isFinal ? 'over' : 'looking' });
    else updateQuery({ state: 'failed', limit: getEventLimit(message) });
  });
  return () => {
    unsubscribe();
    stopWorker();
  };
}
