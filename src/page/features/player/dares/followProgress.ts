import { countSamplesBefore, type DareTracker } from '#runs/dares/dareTracker.ts';
import type { DareProgress } from '#runs/dares/judge.ts';
import { toPlaygroundRun } from '#runs/forks/playgroundRun.ts';
import type { Session } from '#runs/playback/session.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { runInSlices } from '../../../ui/runInSlices.ts';
import { dareTrackers } from '../../session/dareTrackers.ts';
import { isShallowEqual } from '../../session/useSession.ts';
import { hasDares } from './hasDares.ts';

const SLICE_MS = 4;

/** Reports the dares' progress at the playhead after each sample, seek, edit and pause. Returns a function that stops it. */
export function followProgress(
  session: Session,
  createTracker: () => DareTracker,
  onProgress: (progress: readonly DareProgress[]) => void,
): () => void {
  let tracker: DareTracker | undefined;
  let trackedLink = session.getState().linkedDare;
  let known: readonly unknown[] = [];
  let cancel: (() => void) | undefined;

  function update(): void {
    const state = session.getState();
    const { scenario, viewMicros, linkedDare, playing } = state;
    const isSeeking = state.pendingSeekMicros !== undefined;
    const position = playing ? countSamplesBefore(scenario, viewMicros) : viewMicros;
    const inputs = [session.history(), scenario, playing, position, isSeeking, linkedDare];
    if (isShallowEqual(inputs, known)) return;
    known = inputs;
    cancel?.();
    // The link decides whose solutions count.
    if (tracker === undefined || linkedDare !== trackedLink) tracker = createTracker();
    trackedLink = linkedDare;
    dareTrackers.set(session, tracker);
    if (isSeeking || !hasDares(state)) return;
    const run = toPlaygroundRun(session, getPlayground(scenario));
    const task = playing ? tracker.read(run, viewMicros) : tracker.readExactly(run, viewMicros);
    cancel = runInSlices(task, SLICE_MS, onProgress);
  }

  update();
  const unsubscribe = session.subscribe(update);
  return () => {
    unsubscribe();
    dareTrackers.delete(session);
    cancel?.();
  };
}
