import type { ValueSource } from '#engine/curriculum/placeholders.ts';
import { findAwaitedAction, performStageAction } from '#page/features/session/actions.ts';
import { isRound } from '#page/state/gameRound.ts';
import { isAnswerRevealed } from '#page/state/runProgress.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import { createSession } from '#runs/playback/session.ts';
import { getPreset, getPresetWorld, presetIds } from './library.ts';

const FRAME_MS = 50;
const MAX_FRAMES = 20_000;

export const findPreset = (id: string) => (presetIds.includes(id) ? getPreset(id) : undefined);

export type PlayedRun = ValueSource & {
  readonly isRevealed: boolean;
  /** How long it plays until its verdict, without slowdowns. */
  readonly wallMs: number;
  /** The ids of the invariants that are violated at the end of the run, on either side. */
  readonly violated: readonly string[];
};

const cache = new Map<string, PlayedRun>();

/** Plays a preset as someone does who presses only the primary button. */
export function playToVerdict(preset: string): PlayedRun {
  if (!cache.has(preset)) cache.set(preset, play(preset));
  return cache.get(preset)!;
}

function play(preset: string): PlayedRun {
  const scenario = getPreset(preset);
  const session = createSession({ world: getPresetWorld(preset), scenario, now: () => 0 });
  const comparison = getComparison(session);
  const isOver = () => session.getState().viewMicros >= session.getState().untilMicros;
  let frames = 0;
  for (; frames < MAX_FRAMES && !isOver() && !isAnswerRevealed(scenario, session.getState()); frames++) {
    const awaited = findAwaitedAction(session.getState());
    if (awaited !== undefined) performStageAction(session, awaited);
    session.getState().play();
    comparison.playable.getState().advance(FRAME_MS);
  }
  const { second } = comparison.getState();
  const finishSeek = () => {
    while (comparison.playable.getState().pendingSeekMicros !== undefined) comparison.playable.getState().advance(0);
  };
  session.getState().pause();
  finishSeek();
  const played = {
    scenario,
    getPreset: findPreset,
    metrics: session.getState().frame.metrics,
    secondMetrics: second?.getState().frame.metrics,
    isRevealed: isRound(scenario) || isAnswerRevealed(scenario, session.getState()),
    wallMs: frames * FRAME_MS,
  };
  session.getState().seek(session.getState().untilMicros);
  finishSeek();
  const invariants = [session, second].flatMap((side) => side?.getState().frame.invariants ?? []);
  return { ...played, violated: invariants.filter(({ verdict }) => verdict.kind === 'broken').map(({ id }) => id) };
}
