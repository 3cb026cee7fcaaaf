import { DareTracker } from '../../src/dares/dareTracker.ts';
import { toPlaygroundRun } from '../../src/forks/playgroundRun.ts';
import type { PlaygroundDriver } from '../support/playground/driver.ts';

/** The three dares at the playhead, as the page judges them. */
export function readProgress({ session, playground, state }: PlaygroundDriver, tracker = new DareTracker()) {
  const task = tracker.read(toPlaygroundRun(session, playground), state.viewMicros);
  let step = task.next();
  while (!step.done) step = task.next();
  return step.value;
}
