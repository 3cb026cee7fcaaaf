import { readJobTrace } from '#page/features/session/cards/jobTraces.ts';
import { findMessage } from '#runs/playback/messageHistory.ts';
import type { Session } from '#runs/playback/session.ts';
import { seekStep } from '#runs/playback/stepSearch.ts';
import { readStep } from '#runs/playback/steps.ts';
import type { WorldCards } from '#worlds/registry/cards.ts';

const STEP_COUNT = 20;

/** The slowest step, step back, message card and job card, in the unit of `measure`. */
export function measureStepsAndCards(
  session: Session,
  { stepRules: rules }: WorldCards,
  measure: (look: () => void) => number,
): readonly number[] {
  const messageIds = new Set<number>();
  function readCard(): void {
    const event = session.getViewEventCount();
    const entries = event ? readStep(session, rules, event).entries : [];
    // In a broken system, all steps may be timeouts or losses, which deliver nothing.
    for (const { id } of session.getState().frame.view.inFlight().slice(0, 1)) messageIds.add(id);
    for (const { kind, causeId } of entries) if (kind === 'messageDelivered') messageIds.add(causeId);
  }
  const measureSteps = (direction: 1 | -1) =>
    Array.from({ length: STEP_COUNT }, () =>
      measure(() => seekStep(session, { direction, rules, matches: ({ isNotable }) => isNotable }, readCard)),
    );
  const forward = measureSteps(1);
  // Most of these messages have arrived, so their cards need a replay.
  const messages = [...messageIds].map((id) => measure(() => findMessage(session, id)));
  const jobIds = session
    .getState()
    .queryEventLog({})
    .flatMap(({ sentence }) => sentence.itemId ?? []);
  const jobs = [...jobIds.slice(0, 1), ...jobIds.slice(-1)].map((id) => measure(() => readJobTrace(session, id)));
  return [forward, measureSteps(-1), messages, jobs].map((costs) => Math.max(...costs));
}
