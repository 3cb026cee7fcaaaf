import { describe, expect, it } from 'vitest';
import type { Mark, Scene } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { type Context, getAlerts } from '#worlds/web-app/picture/alerts.ts';
import { getPaymentsProps, getServerProps } from '#worlds/web-app/picture/props.ts';
import { findCutOffText, findLayoutProblems } from '../../../engine/scene/layoutProblems.ts';
import { PHONE_SCREENS, PLAYGROUND_SCREENS } from '../../../engine/scene/playgroundCases.ts';
import { getPreset, runTo } from '../../../engine/scene/support.ts';

const set = (parameter: string, value: number | boolean, atMs = 1_000) => ({ atMs, do: 'set', parameter, value });

const HANG = { atMs: 1_000, do: 'slow', target: 'payments', factor: 100 };
const STALL = { atMs: 1_000, do: 'pause', target: 'database', forMs: 12_000 };
const CACHE_OUTAGE = { atMs: 1_000, do: 'restartCache', forMs: 8_000 };
const IMPORT = { atMs: 1_000, do: 'import', count: 200 };
const SPIKE = set('arrivalRatePerSecond', 48);

function play(script: Scenario['script'], atMs: number) {
  const { run, drawPlaygroundFrame } = runTo({ ...getPreset('sandbox-web-app'), script }, atMs);
  const getContext = () => ({ view: run.view, fold: (id: string) => run.foldState(id) }) as unknown as Context;
  return { run, getContext, draw: drawPlaygroundFrame };
}

const listAlerts = (context: Context): string[] =>
  Object.entries(getAlerts(context)).flatMap(([part, alert]) => (alert ? `${part}: ${alert.level} ${alert.kind}` : []));

describe('the alerts', () => {
  it.each([
    { name: 'hung payments', script: [HANG], atMs: 15_000, alerts: ['payments: culprit hanging'] },
    { name: 'a frozen database', script: [STALL], atMs: 10_000, alerts: ['database: culprit fault'] },
    {
      name: 'a cache that is down',
      script: [CACHE_OUTAGE],
      atMs: 8_000,
      alerts: ['cache: culprit fault', 'database: strained overloaded'],
    },
    {
      name: 'an empty cache',
      script: [CACHE_OUTAGE],
      atMs: 11_000,
      alerts: ['cache: culprit emptied', 'database: strained overloaded'],
    },
    {
      name: 'a bulk import',
      script: [IMPORT],
      atMs: 15_000,
      alerts: ['database: strained overloaded', 'queue: culprit import'],
    },
    {
      name: 'a traffic spike',
      script: [SPIKE],
      atMs: 11_000,
      alerts: ['users: culprit spike', 'database: strained overloaded'],
    },
    {
      name: 'retries after a spike',
      script: [SPIKE, set('arrivalRatePerSecond', 16, 11_000)],
      atMs: 23_000,
      alerts: ['users: culprit spike', 'database: strained overloaded'],
    },
    {
      name: 'a part whose only link is cut',
      script: [{ atMs: 1_000, do: 'cut', from: 'users', to: 'balancer', bothWays: true }],
      atMs: 2_000,
      alerts: ['users: culprit fault'],
    },
  ])('blame the right part for $name', ({ script, atMs, alerts }) => {
    expect(listAlerts(play(script, atMs).getContext())).toEqual(alerts);
  });

  it('never appear in an untouched run', () => {
    const { run, getContext } = play([], 0);
    for (let atMs = 0; atMs < 30_000; atMs += 250) {
      run.runUntil(msToMicros(atMs));
      expect(listAlerts(getContext()), `at ${atMs} ms`).toEqual([]);
    }
  });

  it('remember a stall for as long as the outage lasts', () => {
    expect(getAlerts(play([STALL], 30_000).getContext()).database).toEqual({
      level: 'culprit',
      kind: 'overloaded',
      recovery: { from: 'paused', afterMicros: 12_000_000 },
    });
  });

  it('forget a fault that did no harm', () => {
    const { run, getContext } = play([{ ...STALL, forMs: 200 }], 3_000);
    expect(listAlerts(getContext())).toEqual(['database: past recovered']);
    run.runUntil(msToMicros(15_000));
    expect(listAlerts(getContext())).toEqual([]);
  });
});

const flatten = (marks: readonly Mark[]): Mark[] => marks.flatMap((mark) => [mark, ...flatten(mark.marks ?? [])]);
const getServer = ({ nodes }: Scene) => nodes.find(({ address }) => address === 'server-1')!;

describe('an app server', () => {
  it('has a wall, behind which only the bulkhead’s threads wait for payments', () => {
    const { getContext, draw } = play([set('bulkhead', 2), HANG], 12_000);
    const { waits } = getServerProps('server-1', getContext()).threads;
    expect(waits.filter(({ stuckTone }) => stuckTone)).toEqual([
      { target: 'payments', count: 2, stuckTone: 'suspect' },
    ]);
    expect(getServer(draw(PLAYGROUND_SCREENS.phone).scene).marks.map(({ key }) => key)).toContain('bulkhead');
  });

  it('shuts the gate to payments while its breaker is open', () => {
    const script = [set('callTimeoutMs', 2_000), set('breakerFailures', 2), set('breakerOpenMs', 60_000), HANG];
    const { run, getContext } = play(script, 2_000);
    expect(getPaymentsProps(getContext()).gate).toBeUndefined();
    run.runUntil(msToMicros(10_000));
    expect(getPaymentsProps(getContext()).gate).toBe('shut');
  });

  it('has no threads and no queue with async waiting', () => {
    const { threads, queue } = getServerProps('server-1', play([set('waitsAsync', true), HANG], 15_000).getContext());
    expect(threads.total).toBeUndefined();
    expect(queue).toEqual({ live: 0, abandoned: 0, jobs: 0 });
  });

  it('is out of rotation once it has missed its pings', () => {
    const context = play([{ atMs: 1_000, do: 'pause', target: 'server-1' }], 7_000).getContext();
    expect(['server-1', 'server-2'].map((one) => getServerProps(one, context).isOutOfRotation)).toEqual([true, false]);
  });

  it.each(['laptop', 'phone'] as const)('draws a longer queue longer on a %s', (screen) => {
    const getLength = (queueLimit: number) => {
      const { scene } = play([set('queueLimit', queueLimit), HANG], 25_000).draw(PLAYGROUND_SCREENS[screen]);
      return getServer(scene).dataAreas![0]!.box.width;
    };
    expect(getLength(200)).toBeGreaterThan(1.5 * getLength(20));
  });
});

describe('the largest site, collapsed', () => {
  const sizes = [
    set('servers', 8),
    set('threads', 200),
    set('cores', 8),
    set('workerThreads', 24),
    set('bulkhead', 50),
  ];
  const { run, draw } = play([...sizes, SPIKE, HANG, { ...IMPORT, count: 10_000 }, CACHE_OUTAGE], 15_000);

  it.each(Object.entries({ ...PLAYGROUND_SCREENS, ...PHONE_SCREENS }))('fits the screen: %s', (_, screen) => {
    const { scene, layout } = draw(screen);
    expect([...findLayoutProblems(scene, layout, run.view, screen), ...findCutOffText(scene, layout)]).toEqual([]);
  });

  it('has fewer marks than one server has threads', () => {
    const { nodes, staticObjects } = draw(PLAYGROUND_SCREENS.laptop).scene;
    expect(flatten([...nodes, ...staticObjects].flatMap(({ marks }) => marks)).length).toBeLessThan(200);
  });
});
