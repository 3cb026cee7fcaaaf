import { describe, expect, it } from 'vitest';
import type { RunCondition, Scenario } from '../../src/simulation/scenarios/types.ts';
import { isShown } from '../../src/state/isShown.ts';
import { preset, sessionOf } from '../features/panels/withSession.tsx';

const SECOND = 1_000_000;
const scenarioWith = (shownWhen: RunCondition | undefined, more: Partial<Scenario> = {}) =>
  ({ ...preset('naive'), expects: [], ...more, shownWhen }) as Scenario;

describe('the run has shown it', () => {
  it('when a figure comes into its range after the action, whenever that was done', () => {
    const shown: RunCondition = { after: 'crash', figure: 'leadersNow', min: 1 };
    for (const atMs of [610, 700, 890]) {
      const session = sessionOf('kill-the-leader', { script: [{ atMs: 20, do: 'elect', target: 'server-1' }] });
      const state = session.getState();
      const is = () => isShown(scenarioWith(shown), session.getState());
      state.seek(atMs * 1_000);
      expect(is(), 'a leader, and no action').toBe(false);
      state.perform({ do: 'crash', target: 'leader' });
      expect(is(), 'the action, and no leader').toBe(false);
      state.seek((atMs + 600) * 1_000);
      expect(is(), 'another leader').toBe(true);
      state.seek((atMs + 1) * 1_000);
      expect(is(), 'looking back').toBe(false);
    }
  });

  it('not by an action that found nobody', () => {
    const session = sessionOf('kill-the-leader', { script: [] });
    session.getState().seek(10_000);
    session.getState().perform({ do: 'crash', target: 'leader' });
    session.getState().seek(1.5 * SECOND);
    expect(isShown(scenarioWith({ after: 'crash', figure: 'leadersNow', min: 1 }), session.getState())).toBe(false);
  });

  it('when a promise breaks; that it holds is shown by the end', () => {
    const session = sessionOf('naive');
    const { seek } = session.getState();
    const is = (shown: RunCondition | undefined) => isShown(scenarioWith(shown), session.getState());
    const promise = session.getState().frame.promises.find(({ title }) => title === 'No job is lost')!.id;
    seek(SECOND);
    expect(is({ promise, is: 'broken' })).toBe(false);
    seek(20 * SECOND);
    expect(is({ promise, is: 'broken' })).toBe(true);
    expect(is({ promise: 'noJobTwice', is: 'kept' })).toBe(false);
    expect(is(undefined)).toBe(false);
    seek(40 * SECOND);
    expect(is({ promise: 'noJobTwice', is: 'kept' })).toBe(true);
    expect(is({ promise, is: 'kept' })).toBe(false);
    expect(is(undefined)).toBe(true);
  });
});
