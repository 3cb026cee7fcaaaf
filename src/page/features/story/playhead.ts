import { createStore } from 'zustand/vanilla';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { toEditableScenario } from '#runs/playback/editableScenario.ts';
import type { Playable } from '#runs/playback/frameLoop.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import { createSession } from '#runs/playback/session.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';

/** In viewing time. The run jumps over whatever comes earlier. */
const LEAD_IN_MS = 2_000;
/** A long seek goes on in the next task, so that the page stays responsive. */
const SLICE_MS = 12;

/** `micros` is the moment in view, or the one that a seek is heading for. The run plays until it's `targetMicros`. */
type Position = {
  readonly micros: Micros;
  readonly targetMicros: Micros;
  readonly isSeeking: boolean;
  /** Why the run ends before `micros`, if it does. */
  readonly halt?: string | undefined;
};

export const isPlaying = ({ micros, targetMicros }: Position): boolean => micros < targetMicros;

/** Keeps a session of its own at the moment that a story shows. */
export function createPlayhead(scenario: Scenario, isPlayground: boolean, firstMicros: Micros) {
  const world = withTerms(getLoadedWorld(scenario.world)!, scenario);
  const session = createSession({ world, scenario, viewMicros: 0, isPlayground, skipsEventLog: true });
  const editable = { ...toEditableScenario(scenario), isPlayground };
  const store = createStore<Position>(() => ({ micros: firstMicros, targetMicros: firstMicros, isSeeking: false }));

  function move(micros: Micros, targetMicros: Micros, wallMs = 0): void {
    const state = { viewMicros: micros, playing: micros < targetMicros };
    session.follow({ getEditableScenario: () => editable, getState: () => state }, SLICE_MS, wallMs);
    const isSeeking = session.getState().pendingSeekMicros !== undefined;
    const { halt } = session.history();
    store.setState({
      micros,
      targetMicros,
      isSeeking,
      halt: halt && halt.atMicros <= micros ? halt.because : undefined,
    });
  }

  const show = (micros: Micros): void => move(micros, micros);

  /** Plays the last moments before `targetMicros`, and stops there. */
  function playTo(targetMicros: Micros): void {
    const { targetMicros: previous } = store.getState();
    const leadInMicros = Math.max(0, targetMicros - viewingToMicros(scenario, LEAD_IN_MS));
    move(previous <= targetMicros ? Math.max(previous, leadInMicros) : leadInMicros, targetMicros);
  }

  function advance(wallMs: number): void {
    const { micros, targetMicros, isSeeking } = store.getState();
    const passedMicros = isSeeking ? 0 : viewingToMicros(scenario, wallMs);
    move(Math.min(targetMicros, micros + passedMicros), targetMicros, wallMs);
  }

  /** Rings the processes that these addresses and roles name at the moment in view. Returns a function that undoes it. */
  function highlight(targets: readonly string[]): () => void {
    session.getState().lookAt(store.getState().micros, '', targets);
    return () => session.setState({ highlightedAddresses: [] });
  }

  const toMotion = (position: Position) => ({
    playing: isPlaying(position),
    pendingSeekMicros: position.isSeeking ? position.micros : undefined,
  });
  // The frame loop calls `setState` only after an error.
  const stop = () => store.setState(({ micros }) => ({ targetMicros: micros, isSeeking: false }));
  const playable: Playable = {
    getState: () => ({ ...toMotion(store.getState()), isPlayground: true, advance, pause: stop }),
    setState: stop,
    subscribe: (listener) => store.subscribe((state, before) => listener(toMotion(state), toMotion(before))),
  };

  show(firstMicros);
  return { store, session, playable, show, play: move, playTo, highlight };
}

export type Playhead = ReturnType<typeof createPlayhead>;
