import type { RunCondition } from '../simulation/scenarios/types.ts';
import type { Mark, SessionState } from './types.ts';

type Run = Pick<SessionState, 'frame' | 'marks' | 'viewMicros' | 'untilMicros'>;

/** Whether a run shows something at the visible moment. Only the end of a run shows that a promise was kept. */
export function hasShown(shown: RunCondition, run: Run): boolean {
  const { after, figure, promise, is = 'broken', min = -Infinity, max = Infinity } = shown;
  if (after !== undefined && lastAction(after, run) === undefined) return false;
  if (figure !== undefined) {
    const value = run.frame.figures.get(figure)?.value;
    if (value === undefined || value < min || value > max) return false;
  }
  if (promise === undefined) return true;
  const isBroken = run.frame.promises.find(({ id }) => id === promise)?.verdict.kind === 'broken';
  return is === 'broken' ? isBroken : run.viewMicros >= run.untilMicros && !isBroken;
}

/** The last action with this verb that the picture knows of. */
export function lastAction(verb: string, { frame, marks }: Pick<Run, 'frame' | 'marks'>): Mark | undefined {
  return marks.findLast(
    ({ command, missed, atMicros }) => command.do === verb && !missed && atMicros <= frame.atMicros,
  );
}
