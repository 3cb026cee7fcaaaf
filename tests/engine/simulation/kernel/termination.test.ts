import { describe, expect, it } from 'vitest';
import {
  createKernelHarness,
  type KernelHarness,
  type KernelHarnessOptions,
  leave,
  ms,
  persist,
  stubProcess,
  timer,
} from '../../../support/kernelHarness.ts';

/** Exits this long after SIGTERM. */
const drainingFor = (drainMs: number) =>
  stubProcess({
    on: ({ type }) => (type === 'leaveRequested' ? [timer('drain', drainMs)] : type === 'timer' ? [leave] : []),
  });

function createPool(drainMs: number, gracePeriodMs: number, script: KernelHarnessOptions['script']) {
  const worker = drainingFor(drainMs);
  return createKernelHarness({
    processes: { 'worker-1': worker, 'worker-2': worker, 'worker-3': worker, broker: stubProcess() },
    parameters: { gracePeriodMs, workers: 3 },
    present: (address, { workers }) => address === 'broker' || Number(address.at(-1)) <= Number(workers),
    script,
  });
}

const history = (pool: KernelHarness) =>
  pool
    .runUntil(10_000)
    .trace('terminated', 'crashed', 'restarted', 'left', 'deployFinished')
    .map(({ atMs, address, kind, stop }) => `${atMs} ${address} ${stop ?? kind}`);

const terminate = (forMs?: number) => ({ do: 'terminate', target: 'worker-1', forMs });
const scaleTo = (value: number) => ({ do: 'set', parameter: 'workers', value });

describe('terminate', () => {
  it('lets a process exit within the grace period, and keeps its address and disk', () => {
    const pool = createPool(20, 30, [[100, terminate()]]).tell('worker-1', persist('saved'));
    expect(pool.runUntil(110).getProcess('worker-1').termination).toEqual({
      reason: 'terminate',
      sinceMicros: ms(100),
      deadlineMicros: ms(130),
    });
    expect(history(pool)).toEqual(['100 worker-1 terminated', '120 worker-1 exited']);
    expect(pool.getProcess('worker-1')).toMatchObject({ status: 'crashed', stop: 'exited', disk: 'saved' });
  });

  it('kills a process at the end of the grace period, even if it is paused', () => {
    const pool = createPool(20, 30, [
      [90, { do: 'pause', target: 'worker-1' }],
      [100, terminate()],
    ]);
    expect(history(pool)).toEqual(['100 worker-1 terminated', '130 worker-1 killed']);
  });

  it('never kills without a grace period', () => {
    expect(history(createPool(9_000, 0, [[100, terminate()]])).at(-1)).toBe('9100 worker-1 exited');
  });

  it.each([
    { forMs: 50, atMs: 150 },
    { forMs: 5, atMs: 120 },
  ])('with forMs $forMs restarts at $atMs', ({ forMs, atMs }) => {
    expect(history(createPool(20, 30, [[100, terminate(forMs)]])).at(-1)).toBe(`${atMs} worker-1 restarted`);
  });

  it('does not kill or restart a later incarnation', () => {
    const pool = createPool(5, 30, [
      [100, terminate(500)],
      [110, { do: 'restart', target: 'worker-1' }],
      [200, { do: 'crash', target: 'worker-1' }],
    ]);
    expect(history(pool).slice(2)).toEqual(['110 worker-1 restarted', '200 worker-1 crashed']);
  });

  it('says why it does not apply', () => {
    const pool = createPool(20, 30, [
      [100, terminate()],
      [110, terminate()],
      [150, terminate()],
      [160, { do: 'terminate', target: 'broker' }],
    ]);
    expect(pool.runUntil(200).misses()).toEqual([
      'worker-1 is stopping already',
      'worker-1 is down already',
      'broker is no worker',
    ]);
  });
});

describe('a scale-in', () => {
  it('kills and removes a process that outlasts the grace period', () => {
    expect(history(createPool(50, 30, [[100, scaleTo(2)]]))).toEqual([
      '100 worker-3 terminated',
      '130 worker-3 killed',
      '130 worker-3 left',
    ]);
  });

  it('replaces the killed process if it is needed again by then', () => {
    const pool = createPool(50, 30, [
      [100, scaleTo(2)],
      [110, scaleTo(3)],
    ]);
    expect(pool.runUntil(200).entryTimesMs('started', 'worker-3')).toEqual([0, 130]);
  });
});

describe('deploy', () => {
  const deploy = { do: 'deploy', downMs: 100, gapMs: 50 };

  it('replaces one process after another', () => {
    expect(history(createPool(20, 30, [[0, deploy]]))).toEqual([
      '0 worker-1 terminated',
      '20 worker-1 exited',
      '120 worker-1 restarted',
      '170 worker-2 terminated',
      '190 worker-2 exited',
      '290 worker-2 restarted',
      '340 worker-3 terminated',
      '360 worker-3 exited',
      '460 worker-3 restarted',
      '510 script deployFinished',
    ]);
  });

  it('shows versions only in the pool, and only once it has begun', () => {
    const pool = createPool(20, 30, [[10, deploy]]);
    const versions = () => pool.present().map((address) => pool.getProcess(address).version);
    expect(versions()).toEqual([undefined, undefined, undefined, undefined]);
    pool.runUntil(150);
    expect(versions()).toEqual([undefined, 2, 1, 1]);
  });

  it('starts a process that was down, and goes on past one that is scaled in', () => {
    const pool = createPool(20, 30, [
      [0, { do: 'crash', target: 'worker-1' }],
      [10, deploy],
      [170, scaleTo(1)],
    ]);
    expect(history(pool)).toEqual(
      expect.arrayContaining(['110 worker-1 restarted', '180 worker-2 left', '230 script deployFinished']),
    );
  });

  it('refuses a second deploy while one is running', () => {
    const pool = createPool(20, 30, [
      [0, deploy],
      [500, deploy],
      [600, deploy],
    ]).runUntil(700);
    expect(pool.misses()).toEqual(['a deploy is running already']);
    expect(pool.trace('deployStarted').map(({ version }) => version)).toEqual([2, 3]);
  });

  it.each([10, 60, 150, 180])('continues from a snapshot at %i ms as it did the first time', (atMs) => {
    const pool = createPool(50, 30, [[0, deploy]]).runUntil(atMs);
    const snapshot = pool.snapshot();
    const before = pool.entries.length;
    const first = pool.runUntil(1_000).entries.splice(before);
    expect(pool.restore(snapshot).runUntil(1_000).entries.slice(before)).toEqual(first);
  });
});
