import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { SingleFault } from '#runs/analysis/faultSweep/singleFault.ts';
import type { Session } from '#runs/playback/session.ts';
import { withResolvedTargets } from '#runs/playback/targets.ts';
import type { OnCallAttempt, RunAnalysisQuery } from '../../../state/sidePanel/runAnalysisQuery.ts';
import { closeRunAnalysis, sendToPanel, useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { type AnalysisRequestBody, getEventLimit, requestDedicatedAnalysis } from './analysisClient.ts';

/** Pauses an on-call round, and asks which changes would have kept its invariant, and until when. */
export function queryOnCallResult(session: Session, invariantId: string, attempt: OnCallAttempt): void {
  const base = createQuery(session, attempt.original);
  startQuery(
    session,
    { ...base, question: 'onCall', attempt, report: undefined },
    {
      kind: 'fixes',
      scenario: base.run,
      options: { invariantId, hasDeadlines: true, playerCommands: attempt.actions },
    },
  );
}

/** Asks at which times a single fault would break an invariant that currently holds. */
export function queryWeakSpots(session: Session, fault: SingleFault): void {
  const base = createQuery(session);
  startQuery(
    session,
    { ...base, question: 'vulnerabilities', fault, strips: [] },
    { kind: 'vulnerabilities', scenario: base.run, fault },
  );
}

function createQuery(session: Session, run?: Scenario) {
  const { scenario, side, frontier } = session.getState();
  run ??= withResolvedTargets(frontier, getSideScenario(scenario, side));
  return { scenario, side, run, state: 'looking' } as const;
}

function startQuery(session: Session, query: RunAnalysisQuery, request: AnalysisRequestBody): void {
  session.getState().autoPause();
  session.getState().selectSide(query.side);
  sendToPanel({ type: 'analysis.open', query, effect: () => search(session, query, request) });
}

const updateQuery = (update: Partial<RunAnalysisQuery>): void => sendToPanel({ type: 'analysis.update', update });

/** Returns the function that ends the search. */
function search(session: Session, { scenario }: RunAnalysisQuery, request: AnalysisRequestBody): () => void {
  // An edit ends the search. Opening another run doesn't, because Back returns from a fix to the list.
  const { opened } = session.getState();
  const unsubscribe = session.subscribe((state) => {
    const isEdited = state.opened === opened && state.scenario !== scenario;
    if (isEdited && useSidePanel.getState().analysis?.state === 'looking') closeRunAnalysis();
  });
  const stopWorker = requestDedicatedAnalysis(request, (message) => {
    const state = 'isFinal' in message && message.isFinal ? 'over' : 'looking';
    if (message.kind === 'fixes') updateQuery({ report: message.report, state });
    else if (message.kind === 'vulnerabilities') updateQuery({ strips: message.strips, state });
    else updateQuery({ state: 'failed', limit: getEventLimit(message) });
  });
  return () => {
    unsubscribe();
    stopWorker();
  };
}
