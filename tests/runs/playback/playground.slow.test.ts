import { describe, expect, test } from 'vitest';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { toPlayground } from '#runs/playback/playground.ts';
import type { Session } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPreset, openSession, watch } from '../../support/librarySession.ts';

const set = (parameter: string, value: number | boolean): Command => ({ do: 'set', parameter, value });
const getVerbs = (session: Session) => session.getState().scenario.script.map((entry) => entry.do);

describe('a playground', () => {
  test('has a fixed speed, and is extended when 15 seconds are left, which is no edit', () => {
    const session = openSession('sandbox-raft');
    expect(session.getState()).toMatchObject({ isPlayground: true, isAutoSpeed: false, speed: 0.05 });
    // It opens after 16 of its 60 seconds.
    watch(session, 29);
    expect(session.getState().scenario.untilMs).toBe(3_000);
    watch(session, 1);
    expect(session.getState().scenario.untilMs).toBe(6_000);
    watch(session, 100);
    expect(session.getState()).toMatchObject({ playing: true, edited: false, canUndo: false, viewMicros: 7_300_000 });
  });

  test('plays on from its very end', () => {
    const session = openSession('sandbox-queue');
    session.getState().seek(60_000_000);
    watch(session, 1);
    expect(session.getState()).toMatchObject({ playing: true, viewMicros: 61_000_000 });
  });

  test('undoes a gesture in one step, and keeps playing', () => {
    const session = openSession('sandbox-raft');
    watch(session, 1);
    session.getState().perform({ do: 'crash', target: 'server-1' });
    session.getState().performAll([set('preVote', true), set('leaderStickiness', true)]);
    watch(session, 1);
    session.getState().performAll([set('linkMs', 50)]);
    watch(session, 1);
    session.getState().performAll([set('linkMs', 90)], { continuesGesture: true });
    session.getState().undo();
    expect(getVerbs(session)).toEqual(['crash', 'set', 'set']);
    session.getState().undo();
    expect(getVerbs(session)).toEqual(['crash']);
    expect(session.getState().playing).toBe(true);
  });

  test('treats a link’s actions as the user’s, so that acting before them drops them', () => {
    const session = openSession({ ...getPreset('sandbox-queue')!, script: [{ atMs: 20_000, ...set('workers', 8) }] });
    session.getState().perform({ do: 'crash', target: 'worker-1' });
    expect(getVerbs(session)).toEqual(['crash']);
  });

  test('performs a gesture during a long seek when that arrives, and keeps the earlier actions', () => {
    let clockMs = 0;
    const scenario = { ...getPreset('sandbox-queue')!, script: [{ atMs: 40_000, ...set('workers', 8) }] };
    const session = openSession(scenario, { viewMicros: 50_000_000, now: () => clockMs++ });
    expect(session.getState().viewMicros).toBeLessThan(40_000_000);
    session.getState().perform({ do: 'crash', target: 'worker-1' });
    while (session.getState().pendingSeekMicros !== undefined) session.getState().advance(16);
    expect(session.getState().scenario.script.map(({ atMs }) => atMs)).toEqual([40_000, 50_000.001]);
  });

  test('shows a gesture that is redone while it is paused', () => {
    const session = openSession('sandbox-queue');
    const { perform, undo, redo } = session.getState();
    perform({ do: 'crash', target: 'worker-1' });
    undo();
    redo();
    expect(session.getState().frame.view.process('worker-1')!.status).toBe('crashed');
  });

  test.each(['be-the-dispatcher', 'lose-a-like'])('is never %s', (preset) => {
    expect(openSession(preset, { isPlayground: true }).getState().isPlayground).toBe(false);
  });
});

describe('the restart', () => {
  /** The database has the fewest events. */
  function playAlmostHalfAnHour(commands: readonly Command[], preset = 'sandbox-database') {
    const session = openSession(preset);
    watch(session, 1_797);
    session.getState().performAll(commands);
    watch(session, 3);
    return session;
  }

  test('comes after 30 minutes, with the settings and the faults in force, and Undo returns to the old run', () => {
    const session = playAlmostHalfAnHour([
      set('apps', 3),
      set('idempotent', true),
      { do: 'crash', target: 'app-2' },
      { do: 'slow', target: 'app-1', factor: 4 },
      { do: 'pause', target: 'app-3', forMs: 63_000 },
      { do: 'cut', from: 'app-1', to: 'database', bothWays: false },
      { do: 'crash', target: 'database' },
      { do: 'restart', target: 'database' },
    ]);
    const old = session.getState();
    expect(old.notice).toBeUndefined();
    session.getState().advance(16);
    const { scenario, notice, playing, viewMicros } = session.getState();
    expect(notice).toBe('The playground has started again with the same settings.');
    expect({ playing, viewMicros }).toEqual({ playing: true, viewMicros: scenario.opensAtMs! * 1_000 });
    expect(scenario.parameters).toEqual({ ...old.scenario.parameters, apps: 3, idempotent: true });
    expect(scenario.script).toEqual([
      { atMs: 0, do: 'slow', target: 'app-1', factor: 4 },
      { atMs: 0, do: 'crash', target: 'app-2' },
      { atMs: 0, do: 'pause', target: 'app-3', forMs: 60_000 },
      { atMs: 0, do: 'cut', from: 'app-1', to: 'database', bothWays: false },
    ]);
    expect(checkScenario(scenario, catalogue).ok).toBe(true);

    session.getState().undo();
    watch(session, 2);
    expect(session.getState().scenario.script).toEqual(old.scenario.script);
    expect(session.getState().viewMicros).toBe(old.viewMicros + 2_000_000 * scenario.speed);
    session.getState().redo();
    expect(session.getState()).toMatchObject({ scenario, viewMicros });
  });

  test('leaves an author’s story behind, because it’s about the old run', () => {
    const session = playAlmostHalfAnHour([set('idempotent', true)]);
    session.getState().write({ title: 'Eleven lost', by: 'Dana', question: 'Lost?', story: { endMs: 26_000 } });
    session.getState().advance(16);
    const { title, by, question, story } = session.getState().scenario;
    expect([title, by, question, story]).toEqual([
      getPreset('sandbox-database')!.title,
      undefined,
      undefined,
      undefined,
    ]);
  });

  test('keeps only the last old run', () => {
    const session = playAlmostHalfAnHour([set('idempotent', true)]);
    watch(session, 1_802);
    session.getState().undo();
    expect(session.getState()).toMatchObject({ canUndo: false, scenario: { script: [] } });
  });

  test('comes before the script outgrows a link, and keeps a partition', () => {
    const session = openSession('sandbox-raft');
    watch(session, 1);
    const sides = [['server-1'], ['rest']];
    const drags = Array.from({ length: 1_000 }, (_, index) => set('linkMs', 10 + (index % 2)));
    session.getState().performAll([...drags, { do: 'partition', sides }]);
    watch(session, 1);
    const { scenario, frame } = session.getState();
    expect(scenario).toMatchObject({ parameters: { linkMs: 11 }, script: [{ atMs: 0, do: 'partition' }] });
    expect(frame.view.rules()).toMatchObject([{ sides: [['server-1'], expect.any(Array)] }]);
  });
});

describe('Keep playing', () => {
  const naive = getPreset('naive')!;
  const script = [
    { atMs: 1_000, do: 'crash', target: 'worker-1' },
    { atMs: 2_000, ...set('processingMs', 700) },
    { atMs: 6_000, do: 'crash', target: 'worker-2' },
    { atMs: 7_000, do: 'restart', target: 'worker-2' },
    { atMs: 8_000, do: 'restart', target: 'worker-1' },
    { atMs: 9_000, ...set('processingMs', 900) },
  ];
  const before = openSession({ ...naive, parameters: { ...naive.parameters, itemCount: 3 }, script }, { hash: true });
  before.getState().seek(5_000_000);
  const { scenario, world, frame } = before.getState();
  const free = toPlayground(scenario, world, 5_000_000, frame.view.parameters);

  test('drops the later faults and settings, keeps the recovery of a fault that has begun, and lifts the job limit', () => {
    expect(free.script).toEqual([script[0], script[1], { atMs: 5_000.001, ...set('itemCount', 0) }, script[4]]);
  });

  test('keeps that recovery when the user acts before it', () => {
    const session = openSession(free, { isPlayground: true, viewMicros: 5_500_000 });
    session.getState().perform(set('processingMs', 500));
    expect(session.getState().scenario.script.at(-1)).toEqual(script[4]);
    expect(session.getState().notice).toBeUndefined();
  });

  test('goes on from the same run, without stops, and jobs keep coming', () => {
    const session = openSession(free, { isPlayground: true, hash: true, viewMicros: 5_000_000 });
    expect(session.history().frontier.hash()).toBe(before.history().frontier.hash());
    watch(session, 120);
    expect(session.getState()).toMatchObject({ playing: true, stops: [] });
    expect(session.getState().frame.metrics.get('arrivals')!.value).toBeGreaterThan(50);
  });
});
