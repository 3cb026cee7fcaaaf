import { DareTracker } from '#runs/dares/dareTracker.ts';
import { toPlaygroundRun } from '#runs/forks/playgroundRun.ts';
import { complete } from '#runs/forks/task.ts';
import type { PlaygroundDriver } from '../../support/playground/driver.ts';

/** The three dares at the playhead, as the page judges them. */
export function readProgress({ session, playground, state }: PlaygroundDriver, tracker = new DareTracker()) {
  return complete(tracker.read(toPlaygroundRun(session, playground), state.viewMicros));
}
