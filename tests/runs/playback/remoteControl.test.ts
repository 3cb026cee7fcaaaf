import { describe, expect, test, vi } from 'vitest';
import type { RemoteControl } from '#runs/playback/remoteControl.ts';
import { createSession } from '#runs/playback/session.ts';
import type { SessionActions } from '#runs/playback/types.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

const CRASH = { do: 'crash', target: 'node-1' };

function setUp() {
  const session = createSession({ world: tokenWorld, scenario: tokenScenario(), now: () => 0 });
  // Components take the actions before a remote control is set.
  const actions: SessionActions = session.getState();
  const remote = {
    onPerform: vi.fn(),
    onSetParameter: vi.fn(),
    onToggleArmed: vi.fn(),
    onPlay: vi.fn(),
    onBlocked: vi.fn(),
    onOpen: vi.fn(),
  } satisfies RemoteControl;
  session.setRemoteControl(remote);
  return { session, actions, remote };
}

describe('a remote-controlled session', () => {
  test('forwards commands, parameter changes and Play, and stays unchanged', () => {
    const { session, actions, remote } = setUp();
    const before = session.getState();
    actions.perform(CRASH);
    actions.setParameter('paceMs', 9);
    actions.play();
    actions.extendRun();
    expect(remote.onPerform.mock.calls).toEqual([[[CRASH]]]);
    expect(remote.onSetParameter.mock.calls).toEqual([['paceMs', 9]]);
    expect(remote.onPlay).toHaveBeenCalledTimes(2);
    expect(session.getState()).toBe(before);
  });

  test.each<[string, (actions: SessionActions) => void]>([
    ['pause', (actions) => actions.pause()],
    ['seek', (actions) => actions.seek(1_000)],
    ['stepEvent', (actions) => actions.stepEvent(1)],
    ['restart', (actions) => actions.restart()],
    ['setSpeed', (actions) => actions.setSpeed(2)],
    ['setSeed', (actions) => actions.setSeed(99)],
    ['undo', (actions) => actions.undo()],
    ['openCounterpart', (actions) => actions.openCounterpart(tokenScenario({ seed: 99 }))],
  ])('blocks %s', (_, act) => {
    const { session, actions, remote } = setUp();
    const before = session.getState();
    act(actions);
    expect(remote.onBlocked).toHaveBeenCalledOnce();
    expect(session.getState()).toBe(before);
  });

  test('opens other scenarios, and reports those that the URL did not open', () => {
    const { session, actions, remote } = setUp();
    actions.open(tokenScenario({ seed: 1 }), { isUrlNavigation: true });
    expect(remote.onOpen).not.toHaveBeenCalled();
    actions.open(tokenScenario({ seed: 2 }));
    expect(remote.onOpen).toHaveBeenCalledOnce();
    expect(session.getState().opened.seed).toBe(2);
  });

  test('still switches views', () => {
    const { session, actions } = setUp();
    actions.setStageView('states');
    expect(session.getState().stageView).toBe('states');
  });

  test('works normally once the remote control is removed', () => {
    const { session, actions } = setUp();
    session.setRemoteControl(undefined);
    actions.seek(1_000);
    expect(session.getState().viewMicros).toBe(1_000);
  });
});
