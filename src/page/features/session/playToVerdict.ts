import type { ValueSource } from '#engine/curriculum/placeholders.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isStep } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { createComparison } from '#runs/playback/comparison.ts';
import { createSession } from '#runs/playback/session.ts';
import { isAnswerRevealed, isRuleMet, isRuleMissed, type VerdictRule } from '../../state/runProgress.ts';
import { findAwaitedAction, performStageAction } from './actions.ts';

/** In wall time, at the scenario's speed. */
const STEP_MS = 50;

export type VerdictMoment = Pick<ValueSource, 'metrics' | 'secondMetrics'> & {
  /** With the action that the question waits for. */
  readonly scenario: Scenario;
  readonly atMicros: Micros;
  /** False if the run ended first. */
  readonly isRevealed: boolean;
};

const cache = new WeakMap<Scenario, Map<VerdictRule | undefined, VerdictMoment>>();

/**
 * Replays a run out of sight until it reveals its answer, or until `rule` decides it. So a verdict has the same numbers
 * on every device, however its viewer got there: by playing, by dragging the timeline, or by a link to a later moment.
 */
export function playToVerdict(world: World, scenario: Scenario, rule?: VerdictRule): VerdictMoment {
  const moments = cache.get(scenario) ?? new Map<VerdictRule | undefined, VerdictMoment>();
  const moment = moments.get(rule) ?? replay(world, scenario, rule);
  cache.set(scenario, moments.set(rule, moment));
  return moment;
}

function replay(world: World, scenario: Scenario, rule: VerdictRule | undefined): VerdictMoment {
  // A clock that stands still gives each seek all the time that it needs.
  const now = () => 0;
  const session = createSession({ world, scenario, now });
  const comparison = createComparison(session, { now });
  const getJudged = () => (comparison.getState().second ?? session).getState();
  const isRevealed = () => (rule ? isRuleMet(rule, getJudged()) : isAnswerRevealed(scenario, session.getState()));
  const isMissed = () => rule !== undefined && isRuleMissed(rule, getJudged());
  let state = session.getState();
  while (state.viewMicros < state.untilMicros && !isRevealed() && !isMissed()) {
    // The latest step may still bring the answer.
    const isMidStep = isStep(world, scenario.shownWhen?.after) && state.frame.view.inFlight().length > 0;
    const awaited = isMidStep ? undefined : findAwaitedAction(state);
    if (awaited !== undefined) performStageAction(session, awaited);
    const fromMicros = state.viewMicros;
    state.seek(Math.min(state.untilMicros, fromMicros + Math.ceil(msToMicros(STEP_MS) * scenario.speed)));
    state = session.getState();
    // The run has hit the event limit.
    if (state.viewMicros === fromMicros) break;
  }
  return {
    scenario: state.scenario,
    atMicros: state.viewMicros,
    isRevealed: isRevealed(),
    metrics: state.frame.metrics,
    secondMetrics: comparison.getState().second?.getState().frame.metrics,
  };
}
