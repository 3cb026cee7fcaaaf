import { hasShown } from '../playback/hasShown.ts';
import type { SessionState } from '../playback/types.ts';
import { msToMicros } from '../simulation/kernel/time.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';

type Run = Pick<SessionState, 'frame' | 'marks' | 'viewMicros' | 'untilMicros'>;

/** Whether anyone has seen the run go on. Until then, nothing on the page may give its answer away. */
export function hasBegun({
  opened,
  playing,
  viewMicros,
}: Pick<SessionState, 'opened' | 'playing' | 'viewMicros'>): boolean {
  return playing || viewMicros > msToMicros(opened.opensAtMs ?? 0);
}

/** Whether the run has come to the answer to its scenario's question: by its end where the scenario does not say when. */
export function isShown({ shownWhen }: Scenario, run: Run): boolean {
  return shownWhen === undefined ? run.viewMicros >= run.untilMicros : hasShown(shownWhen, run);
}
