import type { StepRules } from '#engine/narration/stepRules.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { afterSeek, type Session } from './session.ts';
import { ACTION_BUDGET_MS } from './sessionCore.ts';
import { readStep, type Step } from './steps.ts';
import type { StepTarget } from './types.ts';

/**
 * A search also ends at a multiple of this, if that many events before it had no match. This bounds its work, and unlike
 * a limit on the distance, it gives the same places in both directions.
 */
const QUIET_EVENTS = 400;
/** Replay only runs forwards, so a search backwards reads this many events at a time. */
const BACKWARD_BATCH = 50;

const NOTHING_PENDING = 'Nothing else happens until you do something.';

export type StepSearch = {
  readonly direction: 1 | -1;
  readonly rules: StepRules;
  readonly matches: (step: Step) => boolean;
};

/** Pauses at the nearest matching event, or at a scenario's stop on the way. It executes no event beyond that. */
export function seekStep(session: Session, search: StepSearch, arrive?: () => void): void {
  const findTarget = search.direction > 0 ? findNext : findPrevious;
  // Later, so that several waiting presses don't start in the middle of each other's seeks.
  const retry = () => queueMicrotask(() => seekStep(session, search, arrive));
  session.getState().stepEvent(search.direction, () => {
    const { pendingSeekMicros } = session.getState();
    if (pendingSeekMicros === undefined) return onSide(session, findTarget(session, search), arrive);
    // `stepEvent` waits only for a comparison's first side, and the second is still on its way to the previous step.
    return { toMicros: pendingSeekMicros, arrive: () => afterSeek(session, retry) };
  });
}

/** Pauses at an event that has been executed. */
export function seekEvent(session: Session, target: StepTarget): void {
  session.getState().stepEvent(1, () => onSide(session, target));
}

/** A comparison's first side has the clock. The second follows it there, and then goes to its own event. */
function onSide(session: Session, target: StepTarget, arrive?: () => void): StepTarget {
  if (session.getState().side !== 'second') return { ...target, arrive };
  const leader = {
    getEditableScenario: session.getEditableScenario,
    getState: () => ({ viewMicros: target.toMicros, playing: false }),
    getTargetEventCount: () => target.toEvent,
  };
  return {
    ...target,
    toEvent: undefined,
    arrive() {
      session.follow(leader, ACTION_BUDGET_MS, 0);
      if (arrive) afterSeek(session, arrive);
    },
  };
}

function createReader(session: Session, { rules, matches }: StepSearch) {
  const steps = new Map<number, Step>();
  function read(event: number, batch = 1): Step {
    if (!steps.has(event))
      for (let next = Math.max(1, event - batch + 1); next <= event; next++)
        steps.set(next, readStep(session, rules, next));
    return steps.get(event)!;
  }
  function endsQuietStretch(event: number): boolean {
    if (event % QUIET_EVENTS !== 0) return false;
    for (let earlier = event - 1; earlier > event - QUIET_EVENTS; earlier--)
      if (matches(read(earlier, BACKWARD_BATCH))) return false;
    return true;
  }
  return { read, isEnd: (event: number) => matches(read(event)) || endsQuietStretch(event) };
}

/** In order. A stop comes after all the events of its instant. */
const listTimedStops = (session: Session): readonly StepTarget[] =>
  session
    .getState()
    .stops.flatMap((stop) => ('atMs' in stop.when ? { stop, toMicros: msToMicros(stop.when.atMs) } : []))
    .sort((a, b) => a.toMicros - b.toMicros);

function findNext(session: Session, search: StepSearch): StepTarget {
  const { frame, viewMicros, untilMicros, isPlayground } = session.getState();
  const history = session.history();
  const { read, isEnd } = createReader(session, search);
  const earliestMicros = session.getViewEventCount() === undefined ? viewMicros + 1 : viewMicros;
  const stop = listTimedStops(session).find(({ toMicros }) => toMicros >= earliestMicros);
  const limit = stop ?? (isPlayground ? undefined : { toMicros: untilMicros });
  for (let event = frame.eventCount + 1; ; event++) {
    const isNew = event > history.frontier.eventCount;
    const toMicros = isNew ? history.frontier.nextAtMicros() : read(event).atMicros;
    if (toMicros === undefined) return stop ?? { toMicros: history.frontierMicros, notice: NOTHING_PENDING };
    if (limit !== undefined && toMicros > limit.toMicros) return limit;
    // If the run halts here, the seek reports why.
    if (isNew && !history.stepOne()) return { toMicros };
    if (isEnd(event)) return { toMicros, toEvent: event };
  }
}

function findPrevious(session: Session, search: StepSearch): StepTarget {
  const { frame, viewMicros, lastOwnAction } = session.getState();
  const { read, isEnd } = createReader(session, search);
  const stop = listTimedStops(session).findLast(({ toMicros }) => toMicros < viewMicros);
  // From between two events, the search starts with the one that has just happened, unless that is the user's own action.
  const isAtOwnAction = lastOwnAction !== undefined && msToMicros(lastOwnAction.atMs) === viewMicros;
  const latest = session.getViewEventCount() === undefined && !isAtOwnAction ? frame.eventCount : frame.eventCount - 1;
  for (let event = latest; event > 0; event--) {
    const toMicros = read(event, BACKWARD_BATCH).atMicros;
    if (stop !== undefined && toMicros <= stop.toMicros) return stop;
    if (isEnd(event)) return { toMicros, toEvent: event };
  }
  return stop ?? { toMicros: 0, toEvent: 0 };
}
