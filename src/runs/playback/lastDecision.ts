import type { StepRules } from '#engine/narration/stepRules.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BEFORE_BOOT, type History } from './history.ts';
import type { Session } from './session.ts';
import { type Decision, readDecision, type Step } from './steps.ts';

export type { Decision };

/** The wall time that one call of a reader may take. */
const BUDGET_MS = 6;

type Match = { readonly event: number; readonly decision: Decision };

/** `match` is the latest decision up to the event `until`. */
type Result = { readonly until: number; readonly match: Match | undefined };

/** Replay only runs forwards, so a search goes back from `until` in segments, each of which starts at a keyframe. */
type Search = {
  readonly until: number;
  /** The segment has the events after `start`, up to `end`. Those up to `cursor` have been read. */
  readonly start: number;
  readonly end: number;
  cursor: number;
  match: Match | undefined;
};

const NO_RESULT: Result = { until: BEFORE_BOOT, match: undefined };

/** Whether *Step* stops here while this process's card is open: at its decisions, and at what happens to it. */
export const isStepOf = (step: Step, address: Address): boolean => step.participants.includes(address);

/**
 * Returns a reader of a process's latest decision up to the playhead, which is undefined if it hasn't made any.
 * After 'searching', call the reader again to continue.
 */
export function createDecisionReader(
  session: Session,
  rules: StepRules,
  address: Address,
): () => Decision | 'searching' | undefined {
  let history: History = session.history();
  let seenTruncations = history.truncations.length;
  let result = NO_RESULT;
  let search: Search | undefined;

  /** Discards what was read beyond the playhead, or in a part of the run that has been edited since. */
  function invalidate(playhead: number): void {
    const lastValid =
      history === session.history() ? Math.min(playhead, ...history.truncations.slice(seenTruncations)) : BEFORE_BOOT;
    history = session.history();
    seenTruncations = history.truncations.length;
    if (search && search.until > lastValid) search = undefined;
    if (result.match && result.match.event > lastValid) result = NO_RESULT;
    if (result.until > lastValid) result = { ...result, until: lastValid };
  }

  function startSegment(until: number, end: number): Search {
    const keyframe = history.keyframePositions().findLast(({ eventCount }) => eventCount < end);
    const start = Math.max(result.until, keyframe?.eventCount ?? BEFORE_BOOT);
    return { until, start, end, cursor: start, match: undefined };
  }

  /** Returns false if the deadline came first. */
  function readSegment(segment: Search, deadlineMs: number): boolean {
    if (!history.seekReplayer(segment.cursor, deadlineMs - history.now())) return false;
    while (segment.cursor < segment.end) {
      const event = ++segment.cursor;
      const decision = readDecision(session, rules, event, address);
      if (decision) segment.match = { event, decision };
      if (history.now() >= deadlineMs) return false;
    }
    return true;
  }

  return () => {
    const { frame, pendingSeekMicros } = session.getState();
    if (pendingSeekMicros !== undefined) return 'searching';
    const playhead = frame.eventCount;
    invalidate(playhead);
    const deadlineMs = history.now() + BUDGET_MS;
    while (result.until < playhead) {
      search ??= startSegment(playhead, playhead);
      if (!readSegment(search, deadlineMs)) return 'searching';
      if (search.match || search.start === result.until) {
        result = { until: search.until, match: search.match ?? result.match };
        search = undefined;
      } else search = startSegment(search.until, search.start);
    }
    return result.match?.decision;
  };
}
