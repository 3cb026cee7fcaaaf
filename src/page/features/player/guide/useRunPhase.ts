import { useEffect, useLayoutEffect, useReducer, useState } from 'react';
import { transition } from 'xstate';
import type { Phase } from '#engine/curriculum/step.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getQuestionPreset, hasBet } from '../../../state/bets.ts';
import { isRound, isRoundOver } from '../../../state/gameRound.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { savePlayed } from '../../../state/playedScenarios.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { hasBegun, isAnswerRevealed, isRuleMet, isRuleMissed, type VerdictRule } from '../../../state/runProgress.ts';
import { differsFromBaseline, isSteppedOn } from '../../../state/scenarioChanges.ts';
import { afterPaint } from '../../../ui/afterPaint.ts';
import { findAwaitedAction } from '../../session/actions.ts';
import { playToVerdict } from '../../session/playToVerdict.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { type FinishedRun, type RunPhaseEvent, runPhaseMachine, startInPhase } from './runPhase.machine.ts';

type Decision = Pick<FinishedRun, 'isRevealed'> | undefined;

/** A verdict is due once an unchanged run has revealed its answer, and at the end of any other run. */
function decideByQuestion(state: SessionState): Decision {
  const { opened, scenario, viewMicros, untilMicros } = state;
  if (isRound(opened)) return isRoundOver(state) ? { isRevealed: true } : undefined;
  const isUnchanged = hasBet(opened, scenario);
  const isRevealed = isAnswerRevealed(opened, state);
  if (isRevealed && isUnchanged) return { isRevealed };
  // The awaited action extends the run, so it is never too late for it.
  return viewMicros >= untilMicros && !(isUnchanged && findAwaitedAction(state)) ? { isRevealed } : undefined;
}

/** A replay after each of the user's actions would stall playback, so it only confirms what the open run suggests. */
function decideByRule(rule: VerdictRule, state: SessionState): Decision {
  const { world, scenario, viewMicros, untilMicros } = state;
  // A comparison's rule is about the second side, which `state` doesn't have.
  if (scenario.compare !== undefined) {
    const { atMicros, isRevealed } = playToVerdict(world, scenario, rule);
    return viewMicros >= atMicros ? { isRevealed } : undefined;
  }
  if (isRuleMet(rule, state)) return { isRevealed: true };
  const isOver = isRuleMissed(rule, state) || (viewMicros >= untilMicros && !rule.isUntimed);
  // A jump may have passed the moments at which the rule held.
  return isOver ? { isRevealed: playToVerdict(world, scenario, rule).isRevealed } : undefined;
}

/** Whether a verdict is still true of the run after an edit. */
function stillHolds({ scenario: before, isRevealed }: FinishedRun, state: SessionState, rule?: VerdictRule): boolean {
  const { opened, scenario } = state;
  // A longer run may yet meet the rule.
  if (rule !== undefined && !isRevealed) return false;
  // An action that the question offers counts as a change here, because the verdict gives its numbers.
  if (before === scenario || !differsFromBaseline({ ...before, offers: [] }, scenario)) return true;
  return isRevealed && hasBet(opened, before) && isSteppedOn(before, scenario);
}

/** A link's sender may have seen the verdict before they went back to the link's moment. */
const toJudgedState = (state: SessionState): SessionState =>
  state.rewoundLink === state.openCount && !state.edited
    ? { ...state, viewMicros: state.frontierMicros, frame: state.frontier }
    : state;

const reduce = (snapshot: ReturnType<typeof startInPhase>, event: RunPhaseEvent) =>
  transition(runPhaseMachine, snapshot, event)[0];

export type RunPhase = {
  readonly phase: Phase;
  /** Undefined before the verdict, and on a participant's page that hasn't reached the projector's moment yet. */
  readonly finished: FinishedRun | undefined;
  readonly openBet: () => void;
};

/**
 * Drives the phase machine with the open run, which pauses at its verdict. `rule` decides a run that has no question. A
 * participant who follows has the projector's phase.
 */
export function useRunPhase(firstPhase: 'read' | 'bet', rule?: VerdictRule): RunPhase {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const presented = usePositionStore((state) => state.presented?.phase);
  const [{ value, context }, send] = useReducer(reduce, undefined, () =>
    startInPhase(hasBegun(session.getState()) ? 'run' : firstPhase),
  );
  const { finished, hasAdvanced } = context;

  useEffect(() => {
    if (finished !== undefined) return;
    const { opened } = session.getState();
    let isDone = false;
    let cancelAdvance: (() => void) | undefined;
    // The picture starts to move first, because a phone has to render its timeline and controls for the next phase.
    const advance = ({ playing }: SessionState) => {
      if (playing) cancelAdvance ??= afterPaint(() => send({ type: 'advance' }));
      else send({ type: 'advance' });
    };
    const check = (shown: SessionState, before = shown) => {
      const state = toJudgedState(shown);
      if (isDone || state.opened !== opened || !hasBegun(state)) return;
      // A verdict waits for the seek, but playback ends the bet at once.
      if (state.pendingSeekMicros !== undefined) {
        if (state.playing && !hasAdvanced) advance(state);
        return;
      }
      const decision = rule ? decideByRule(rule, state) : decideByQuestion(state);
      if (decision === undefined) return hasAdvanced || advance(state);
      isDone = true;
      // A link that opens at the verdict stores nothing.
      const preset = before.playing || hasAdvanced ? getQuestionPreset(opened)?.preset : undefined;
      if (preset !== undefined) savePlayed(preset);
      send({ type: 'finish', ...decision, scenario: state.scenario, wasPlaying: before.playing });
      if (state.playing && !isFollowing) session.getState().autoPause();
    };
    check(session.getState());
    const unsubscribe = session.subscribe(check);
    return () => {
      unsubscribe();
      cancelAdvance?.();
    };
  }, [session, finished, hasAdvanced, isFollowing, rule]);

  useEffect(() => {
    if (finished === undefined) return;
    return session.subscribe((state, before) => {
      const isEdit = state.scenario !== before.scenario && state.opened === before.opened;
      if (isEdit && !stillHolds(finished, state, rule)) send({ type: 'withdraw' });
    });
  }, [session, finished, rule]);

  const followedPhase = isFollowing ? presented : undefined;
  // “On my own” continues from the projector's phase, which goes back when the projector restarts a step.
  const [lastFollowed, setLastFollowed] = useState<Phase>();
  if (followedPhase !== lastFollowed) {
    setLastFollowed(followedPhase);
    if (followedPhase === 'read' || followedPhase === 'bet') send({ type: 'restart', phase: followedPhase });
  }
  const phase = followedPhase ?? value;
  // A layout effect, so that no key can arrive between the verdict's primary button and its timestamp.
  useLayoutEffect(() => {
    if (phase !== 'verdict') return;
    usePositionStore.setState({ verdictShownAtMs: performance.now() });
    return () => usePositionStore.setState({ verdictShownAtMs: undefined });
  }, [phase]);
  return { phase, finished, openBet: () => send({ type: 'openBet' }) };
}
