import { useLayoutEffect, useState } from 'react';
import type { SessionState } from '#runs/playback/types.ts';
import { isMoving } from '../../session/sessionThrottle.ts';
import { useSecondSession } from '../../session/useSecondSession.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { useEvidenceStore } from '../evidenceStore.ts';
import type { ResultContent } from './resultContent.ts';
import { createResultSource, type ResultModel } from './resultSource.ts';

/** How long one update may replay the trace. */
const REPLAY_BUDGET_MS = 8;
/** While the playhead moves, the drawing is updated at most this often. */
const REDRAW_INTERVAL_MS = 40;

/** A long run takes longer to read, and then waits this many times as long, which leaves time for playback. */
const IDLE_FACTOR = 4;

const isSameMoment = (a: SessionState, b: SessionState): boolean =>
  a.frame === b.frame && a.viewMicros === b.viewMicros && a.scenario === b.scenario;

/** What to draw at the playhead. Undefined until the trace of a newly opened run has been replayed that far. */
export function useResultModel(content: ResultContent): ResultModel | undefined {
  const first = useSessionStore();
  const second = useSecondSession(first);
  const [model, setModel] = useState<ResultModel>();
  useLayoutEffect(() => {
    const sides = second === undefined ? [first] : [first, second];
    const read = createResultSource(sides, content);
    let timer: ReturnType<typeof setTimeout> | undefined;
    let intervalMs = REDRAW_INTERVAL_MS;
    function update(): void {
      clearTimeout(timer);
      const startedMs = performance.now();
      const next = read(REPLAY_BUDGET_MS);
      intervalMs = Math.max(REDRAW_INTERVAL_MS, IDLE_FACTOR * (performance.now() - startedMs));
      timer = next === undefined ? setTimeout(update) : undefined;
      if (next !== undefined) setModel(next);
    }
    function onChange(state: SessionState, before: SessionState): void {
      if (isSameMoment(state, before)) return;
      if (state.opened !== before.opened) setModel(undefined);
      if (sides.some((side) => isMoving(side.getState()))) timer ??= setTimeout(update, intervalMs);
      else update();
    }
    update();
    const subscriptions = [...sides.map((side) => side.subscribe(onChange)), useEvidenceStore.subscribe(update)];
    return () => {
      clearTimeout(timer);
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, [first, second, content]);
  return model;
}
