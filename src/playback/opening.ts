import { isSameScenario } from '../simulation/scenarios/scenario.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { type Deck, GOES_ON } from './deck.ts';
import { asOpened, type OwnedScenario } from './scripts.ts';
import { boundedSpeed } from './speed.ts';
import type { SessionActions } from './types.ts';
import { NO_STEPS, type Step, type Steps } from './undoStack.ts';

/** Whether `next` is another form of the same scenario: other settings, its twin, alone, or with something beside it. */
const isFormOf = (scenario: Scenario, next: Scenario): boolean =>
  scenario.world === next.world &&
  (scenario.preset === undefined || next.preset === undefined
    ? scenario.title === next.title
    : [scenario.preset, ...(scenario.pair ?? [])].includes(next.preset));

type Opening = Pick<SessionActions, 'open' | 'openTwin' | 'undo' | 'redo' | 'swapRunA'>;

/** What puts one scenario in the place of another: a new one, or one that stood there before. */
export function openingOn(deck: Deck): Opening {
  const { recording, playhead, undoStack } = deck;
  /** The twin that was left, so that the actions done in it are there on return. */
  let otherTwin: { readonly opened: Scenario; readonly current: OwnedScenario } | undefined;

  /** What stands here, to be taken up again after `step` was undone or done again. */
  function standing({ atMicros, opened: other }: Pick<Step, 'atMicros' | 'opened'>): Step {
    const { current, opened } = recording;
    return { state: current, atMicros, ...(other !== undefined && { opened, runA: deck.state.runA }) };
  }

  /** Goes back to where a change was made, with the scenario of before, or forward again. */
  function stepTo(step: Step | undefined): void {
    if (step === undefined) return;
    const isOpening = step.opened !== undefined;
    const runA = isOpening ? step.runA : recording.asRun();
    if (isOpening) deck.takeUp(step.opened, step.state);
    else recording.adopt(step.state);
    deck.go(
      { toMicros: recording.inBounds(step.atMicros) },
      { runA, playing: false, notice: undefined, ...(isOpening && { selection: undefined, ghost: [] }) },
    );
  }

  /** The steps after a scenario took the place of the one that stands here, as a change of it. */
  const stepsWithThis = (): Steps => undoStack.with(standing({ atMicros: playhead.micros, opened: recording.opened }));

  /** Another form of what stands here is a change of it; any other scenario is a visit of its own. */
  function stepsInto(scenario: Scenario): Steps {
    if (!isFormOf(recording.opened, scenario)) return NO_STEPS;
    return isSameScenario(recording.current.scenario, scenario) ? undoStack.steps : stepsWithThis();
  }

  function replaceBy(scenario: Scenario, state: OwnedScenario, steps: Steps): void {
    const before = recording.current.scenario;
    deck.takeUp(scenario, state);
    undoStack.leave(before, steps);
  }

  return {
    open(scenario, at) {
      replaceBy(scenario, asOpened(scenario), at?.isByAddress ? undoStack.leftWith(scenario) : stepsInto(scenario));
      otherTwin = undefined;
      const speed = boundedSpeed(scenario.speed);
      deck.go(
        {
          toMicros: at?.viewMicros === undefined ? recording.openingMicros : recording.inBounds(at.viewMicros),
          arrive: deck.sayRemark,
        },
        {
          ...GOES_ON,
          playing: false,
          speed,
          effectiveSpeed: speed,
          ghost: [],
          runA: undefined,
          selection: undefined,
          stageView: at?.stageView ?? 'picture',
          notice: undefined,
        },
      );
    },

    openTwin(scenario) {
      const { opened, current } = recording;
      const ghost = playhead.look(true).series;
      const { micros } = playhead;
      const isKnown = otherTwin !== undefined && isSameScenario(otherTwin.opened, scenario);
      replaceBy(scenario, isKnown ? otherTwin!.current : asOpened(scenario), stepsWithThis());
      otherTwin = { opened, current };
      deck.stopping.passUntil(scenario.stops ?? [], micros);
      deck.go({ toMicros: recording.inBounds(micros) }, { ghost, runA: undefined, notice: undefined });
    },

    undo() {
      stepTo(undoStack.undo(standing));
    },

    redo() {
      stepTo(undoStack.redo(standing));
    },

    swapRunA() {
      const { runA } = deck.state;
      if (runA === undefined) return;
      const present = recording.asRun();
      recording.adoptRun(runA);
      deck.go(
        {
          toMicros: recording.inBounds(playhead.micros),
          frontierMicros: Math.min(runA.frontierMicros, recording.untilMicros),
        },
        { runA: present, notice: undefined, playing: false },
      );
    },
  };
}
