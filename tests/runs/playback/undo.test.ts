import { describe, expect, it } from 'vitest';
import { sideBySide } from '#engine/simulation/scenarios/sideBySide.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

const CRASH = { do: 'crash', target: 'node-1' };
const state = (session: Session) => session.getState();
const getScript = (session: Session) => state(session).scenario.script;

function sessionAt(micros: number): Session {
  const session = createSession({ world: tokenWorld, scenario: tokenScenario({}), now: () => 0 });
  state(session).seek(micros);
  return session;
}

describe('undo', () => {
  it('reverts an action and returns to its time, and redo reapplies it', () => {
    const session = sessionAt(2_000);
    const before = state(session).scenario;
    expect([state(session).canUndo, state(session).canRedo]).toEqual([false, false]);
    state(session).perform(CRASH);
    const after = state(session).scenario;
    state(session).seek(9_000);
    state(session).undo();
    expect(state(session).scenario).toEqual(before);
    expect([state(session).viewMicros, state(session).canUndo, state(session).canRedo]).toEqual([2_000, false, true]);
    state(session).redo();
    expect(state(session).scenario).toEqual(after);
    expect(state(session).canRedo).toBe(false);
  });

  it('restores the later actions that an action in the past had dropped', () => {
    const session = sessionAt(5_000);
    state(session).perform(CRASH);
    const whole = state(session).scenario;
    state(session).seek(1_000);
    state(session).perform({ do: 'restart', target: 'node-1' });
    expect(getScript(session)).not.toContainEqual(whole.script.at(-1));
    state(session).undo();
    expect(state(session).scenario).toEqual(whole);
  });

  it('reverts a parameter set before the run started', () => {
    const session = sessionAt(0);
    const before = state(session).scenario.parameters;
    state(session).setParameter('paceMs', 4);
    expect(state(session).scenario.parameters).not.toEqual(before);
    state(session).undo();
    expect(state(session).scenario.parameters).toEqual(before);
  });

  it('clears redo on the next action, and keeps fifty steps', () => {
    const session = sessionAt(1_000);
    for (let n = 0; n < 55; n++) state(session).perform({ do: 'inject', hops: n % 5 });
    state(session).undo();
    state(session).perform(CRASH);
    expect(state(session).canRedo).toBe(false);
    let steps = 0;
    for (; state(session).canUndo; steps++) state(session).undo();
    expect(steps).toBe(50);
  });
});

it('the undo history can be restored in a new session', () => {
  const session = sessionAt(2_000);
  const before = getScript(session);
  state(session).perform(CRASH);
  const { scenario } = state(session);
  const steps = JSON.parse(JSON.stringify(session.steps()));
  const again = createSession({ world: tokenWorld, scenario, now: () => 0, steps });
  expect(state(again).canUndo).toBe(true);
  state(again).undo();
  expect(getScript(again)).toEqual(before);
});

describe('a run that was replaced by another', () => {
  const createComparisonScenario = (session: Session) => {
    const { scenario } = state(session);
    const other = { ...scenario, parameters: { ...scenario.parameters, paceMs: 4 } };
    return sideBySide(scenario, other, { first: 'As it was', second: 'Faster' });
  };

  it('returns with its undo history when the comparison is undone, and redo compares again', () => {
    const session = sessionAt(2_000);
    const before = state(session).scenario;
    state(session).perform(CRASH);
    const after = state(session).scenario;
    state(session).seek(7_000);
    const comparison = createComparisonScenario(session);
    state(session).open(comparison, { viewMicros: 5_000 });
    state(session).perform({ do: 'restart', target: 'node-1' });
    state(session).undo();
    expect(state(session).scenario).toEqual(comparison);
    state(session).undo();
    expect([state(session).scenario, state(session).opened, state(session).viewMicros]).toEqual([after, before, 7_000]);
    state(session).undo();
    expect(state(session).scenario).toEqual(before);
    expect(state(session).canUndo).toBe(false);
    for (let steps = 0; steps < 2; steps++) state(session).redo();
    expect([state(session).scenario, state(session).opened]).toEqual([comparison, comparison]);
    state(session).redo();
    expect(state(session).scenario.script.at(-1)).toMatchObject({ do: 'restart' });
  });

  it('keeps its undo history when the browser navigates back to it, but undo never crosses into another scenario', () => {
    const session = sessionAt(2_000);
    const before = state(session).scenario;
    state(session).perform(CRASH);
    const after = JSON.parse(JSON.stringify(state(session).scenario));
    state(session).open(tokenScenario({ title: 'Another' }));
    expect(state(session).canUndo).toBe(false);
    state(session).open(after, { isUrlNavigation: true });
    expect(state(session).canUndo).toBe(true);
    state(session).undo();
    expect(state(session).scenario).toEqual(before);
    state(session).open(createComparisonScenario(session));
    state(session).open(after, { isUrlNavigation: true });
    state(session).undo();
    expect(state(session).scenario).toEqual(before);
  });
});
