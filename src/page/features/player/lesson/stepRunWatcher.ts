import { isPlayed, type Step } from '#engine/curriculum/step.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { isRound } from '../../../state/gameRound.ts';
import { getLessonState } from '../../../state/lessonPosition.ts';
import { createLink, isTooLongForLink } from '../../../state/links.ts';
import { parseRoute } from '../../../state/route.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { getViewKeys } from '../../../state/viewLink.ts';

const SAVE_DELAY_MS = 1_000;

/** The keys of a link that continues a step's run. Undefined before it begins, and for one that a link can't restore. */
function findRunKeys(step: Step, state: SessionState): string | undefined {
  const { scenario, isPlayground, pendingSeekMicros, viewMicros } = state;
  const isContinuable = (isPlayed(step) || isPlayground) && !isRound(scenario) && !isTooLongForLink(scenario);
  if (!isContinuable || !hasBegun(state)) return undefined;
  const viewMs = microsToMs(Math.round(pendingSeekMicros ?? viewMicros));
  const link = createLink(scenario, { ...getViewKeys(state), viewMs });
  return link?.slice(link.indexOf('?') + 1);
}

/**
 * Follows the run of a workshop's step, and calls `onMoved` soon after it has moved, or before the page goes.
 * `isByUser` is false for a run that has only been opened.
 */
export function watchStepRun(session: Session, lesson: string, step: Step, onMoved: (isByUser: boolean) => void) {
  let state = session.getState();
  let isByUser = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isWatching = true;

  function isAtStep(): boolean {
    const route = parseRoute(location.hash);
    const shownId = getLessonState().step?.id ?? route.query.get('step') ?? step.id;
    return route.page === 'lesson' && route.lesson === lesson && shownId === step.id;
  }
  // A link would open a goal's solution as the learner's own attempt, and a participant follows the presenter's run.
  const isOwnRun = () => getLessonState().step?.isSolution !== true && !session.isRemoteControlled();
  let isOwn = isOwnRun();

  function flush(): void {
    if (timer === undefined) return;
    clearTimeout(timer);
    timer = undefined;
    onMoved(isByUser);
  }
  function capture(): void {
    const next = session.getState();
    const hasMoved = next.scenario !== state.scenario || next.viewMicros !== state.viewMicros;
    if (!isWatching || !hasMoved || !isAtStep()) return;
    [state, isOwn] = [next, isOwnRun()];
    isByUser ||= next.edited || (next.playing && !next.isPlayground);
    timer ??= setTimeout(flush, SAVE_DELAY_MS);
  }
  // Later, because the next step's run opens before the address changes.
  const unsubscribe = session.subscribe(() => queueMicrotask(capture));
  window.addEventListener('pagehide', flush);
  document.addEventListener('visibilitychange', flush);
  return {
    getRunKeys: () => (isOwn ? findRunKeys(step, state) : undefined),
    stop(): void {
      isWatching = false;
      unsubscribe();
      window.removeEventListener('pagehide', flush);
      document.removeEventListener('visibilitychange', flush);
      flush();
    },
  };
}
