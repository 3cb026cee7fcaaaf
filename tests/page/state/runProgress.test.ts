import { describe, expect, it } from 'vitest';
import type { RunCondition, Scenario } from '#engine/simulation/scenarios/types.ts';
import { hasBegun, isAnswerRevealed } from '#page/state/runProgress.ts';
import { createTestSession, preset } from '../features/session/testSession.tsx';

const SECOND = 1_000_000;
const scenarioWith = (shownWhen: RunCondition | undefined, more: Partial<Scenario> = {}) =>
  ({ ...preset('naive'), expects: [], ...more, shownWhen }) as Scenario;

it.each([
  [700_000, true],
  [600_000, false],
])('a run that opens at 600 ms and is still seeking to %i µs has begun: %s', (pendingSeekMicros, expected) => {
  const opened = { ...preset('kill-the-leader'), opensAtMs: 600 };
  expect(hasBegun({ opened, playing: false, viewMicros: 100_000, pendingSeekMicros })).toBe(expected);
});

describe('the run has shown the answer', () => {
  it('when a metric enters its range after the action, whenever that happened', () => {
    const shown: RunCondition = { after: 'crash', figure: 'leadersNow', min: 1 };
    for (const atMs of [610, 700, 890]) {
      const session = createTestSession('kill-the-leader', { script: [{ atMs: 20, do: 'elect', target: 'server-1' }] });
      const state = session.getState();
      const check = () => isAnswerRevealed(scenarioWith(shown), session.getState());
      state.seek(atMs * 1_000);
      expect(check(), 'a leader, and no action').toBe(false);
      state.perform({ do: 'crash', target: 'leader' });
      expect(check(), 'the action, and no leader').toBe(false);
      state.seek((atMs + 600) * 1_000);
      expect(check(), 'another leader').toBe(true);
      state.seek((atMs + 1) * 1_000);
      expect(check(), 'looking back').toBe(false);
    }
  });

  it('not after an action that had no target', () => {
    const session = createTestSession('kill-the-leader', { script: [] });
    session.getState().seek(10_000);
    session.getState().perform({ do: 'crash', target: 'leader' });
    session.getState().seek(1.5 * SECOND);
    expect(isAnswerRevealed(scenarioWith({ after: 'crash', figure: 'leadersNow', min: 1 }), session.getState())).toBe(
      false,
    );
  });

  it('when an invariant breaks, or at the end if it is kept', () => {
    const session = createTestSession('naive');
    const { seek } = session.getState();
    const check = (shown: RunCondition | undefined) => isAnswerRevealed(scenarioWith(shown), session.getState());
    const promise = session.getState().frame.invariants.find(({ title }) => title === 'No job is lost')!.id;
    seek(SECOND);
    expect(check({ promise, is: 'broken' })).toBe(false);
    seek(20 * SECOND);
    expect(check({ promise, is: 'broken' })).toBe(true);
    expect(check({ promise: 'noJobTwice', is: 'kept' })).toBe(false);
    expect(check(undefined)).toBe(false);
    seek(40 * SECOND);
    expect(check({ promise: 'noJobTwice', is: 'kept' })).toBe(true);
    expect(check({ promise, is: 'kept' })).toBe(false);
    expect(check(undefined)).toBe(true);
  });
});
