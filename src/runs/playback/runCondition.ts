import type { RunCondition } from '#engine/simulation/scenarios/types.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import type { SessionState, TimelineMark } from './types.ts';

export type ViewedRun = Pick<SessionState, 'frame' | 'marks' | 'viewMicros' | 'untilMicros'>;

/** Whether the condition holds at the viewed time. An invariant only counts as kept at the end of the run. */
export function isRunConditionMet(condition: RunCondition, run: ViewedRun): boolean {
  const { after, figure, promise, is = 'broken', min = -Infinity, max = Infinity } = condition;
  if (after !== undefined && findLastAction(after, run) === undefined) return false;
  if (figure !== undefined) {
    // A link can name any id. One that the world doesn't have has no value.
    const value = run.frame.metrics.get(figure as MetricId)?.value;
    if (value === undefined || value < min || value > max) return false;
  }
  if (promise === undefined) return true;
  const isBroken = run.frame.invariants.find(({ id }) => id === promise)?.verdict.kind === 'broken';
  return is === 'broken' ? isBroken : run.viewMicros >= run.untilMicros && !isBroken;
}

/** The last script entry with this verb that took effect at or before the frame's time. */
function findLastAction(verb: string, { frame, marks }: Pick<ViewedRun, 'frame' | 'marks'>): TimelineMark | undefined {
  return marks.findLast(
    ({ command, missed, atMicros }) => command.do === verb && !missed && atMicros <= frame.atMicros,
  );
}
