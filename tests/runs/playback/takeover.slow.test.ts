import { expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isFault } from '#runs/playback/takeover.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { outages } from '#worlds/registry/outages.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getPreset, openSession } from '../../support/librarySession.ts';

const NOTICE = 'You have taken over. The scenario’s own faults are off.';
const SLOW_DOWN = { do: 'slow', target: 'worker-1', factor: 2 };

const getLaterFaults = ({ script, opensAtMs = 0, world }: Scenario) =>
  script.filter((entry) => entry.atMs > opensAtMs && isFault(entry, getWorld(world)!));

/** Opens a scenario as if it were the library's. */
const openAsPreset = (scenario: Scenario) => openSession(scenario, { getPreset: () => scenario });

test('a user’s fault disables later faults with their recoveries, and Undo restores them', () => {
  const script = [
    { atMs: 1_000, do: 'crash', target: 'worker-2' },
    { atMs: 1_500, do: 'pause', target: 'worker-1', forMs: 100 },
    { atMs: 6_000, do: 'crash', target: 'worker-1' },
    { atMs: 6_500, do: 'pause', target: 'broker' },
    { atMs: 7_000, do: 'restart', target: 'worker-1' },
    { atMs: 7_500, do: 'resume', target: 'broker' },
    { atMs: 8_000, do: 'restart', target: 'worker-2' },
    { atMs: 9_000, do: 'set', parameter: 'processingMs', value: 900 },
  ];
  const session = openAsPreset({ ...getPreset('naive')!, script });
  session.getState().seek(5_000_000);
  session.getState().perform(SLOW_DOWN);
  expect(session.getState().notice).toBe(NOTICE);
  const action = { atMs: 5_000.001, ...SLOW_DOWN };
  expect(session.getState().scenario.script).toEqual([script[0], script[1], action, script[6], script[7]]);
  session.getState().perform({ do: 'crash', target: 'broker' });
  expect(session.getState().notice).toBeUndefined();
  session.getState().undo();
  session.getState().undo();
  expect(session.getState()).toMatchObject({ scenario: { script }, disabledMarks: [] });
});

test('a setting, a recovery, a draft and an author’s lesson leave the script alone', () => {
  const preset = getPreset('worker-dies')!;
  const countDisabled = (session: ReturnType<typeof openSession>, command: { do: string }) => {
    session.getState().perform(command);
    return session.getState().disabledMarks.length;
  };
  const setting = { do: 'set', parameter: 'processingMs', value: 900 };
  const lesson = openSession(preset);
  lesson.setState({ keepsScript: true });
  expect(countDisabled(openSession(preset), SLOW_DOWN)).toBeGreaterThan(0);
  expect(countDisabled(openSession(preset), setting)).toBe(0);
  expect(countDisabled(openSession(preset), { ...SLOW_DOWN, factor: 1 } as typeof SLOW_DOWN)).toBe(0);
  expect(countDisabled(openSession({ ...preset, seed: preset.seed + 1 }), SLOW_DOWN)).toBe(0);
  expect(countDisabled(lesson, SLOW_DOWN)).toBe(0);
});

test.each(catalogue.presets.filter((scenario) => getLaterFaults(scenario).length > 0))(
  'in $preset, a user takes over unless it is a real outage',
  (scenario) => {
    const session = openSession(scenario);
    const target = session.getState().frame.view.addresses()[0]!;
    session.getState().perform({ do: 'slow', target, factor: 2 });
    const isOutage = outages.some(({ preset }) => preset === scenario.preset);
    const { scenario: edited, notice } = session.getState();
    expect(getLaterFaults(edited)).toHaveLength(1 + (isOutage ? getLaterFaults(scenario).length : 0));
    expect(notice).toBe(isOutage ? undefined : NOTICE);
    // The notice would be false if a side kept faults of its own.
    for (const { script = [] } of Object.values(scenario.compare ?? {}))
      expect(getLaterFaults({ ...scenario, script })).toEqual([]);
  },
);

test.each([{ do: 'crash', target: 'app-1' }, { do: 'failover' }])(
  'a user’s $do disables a scripted failover',
  (fault) => {
    const session = openSession(getPreset('geo-failover')!);
    session.getState().perform(fault);
    expect(session.getState()).toMatchObject({ notice: NOTICE, scenario: { script: [fault] } });
  },
);
