import { describe, expect, test } from 'vitest';
import { plainText } from '#engine/narration/wording.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { diagnose, loadCase } from '../../../support/fixes.ts';

/* Incidents from public reports, also with other durations, loads and victims. */

type Variant = { readonly parameters?: Parameters; readonly script?: readonly ScenarioEntry[] };

function getAnswer(id: string, { parameters, script }: Variant = {}) {
  const scenario = loadCase(id);
  const [first] = diagnose({
    ...scenario,
    parameters: { ...scenario.parameters, ...parameters },
    script: script ?? scenario.script,
  });
  return { ...first!, id: first!.failure?.id, cause: plainText(first!.cause) };
}

/** Changes a setting at 25 s, and restores it. */
const changeFor = (parameter: string, [value, usual]: readonly [number, number], forMs: number): ScenarioEntry[] => [
  { atMs: 25_000, do: 'set', parameter, value },
  { atMs: 25_000 + forMs, do: 'set', parameter, value: usual },
];

const crash = (target: string, atMs: number): ScenarioEntry => ({ atMs, do: 'crash', target });

describe('a lease with one try to renew', () => {
  test.each([20_000, 40_000, 70_000])('is lengthened to outlast a stall of %i ms', (forMs) => {
    const script = [{ atMs: 55_000, do: 'pause', target: 'lock-service', forMs }];
    const { cause, fixes } = getAnswer('reports/l1-one-try-to-renew', { script });
    expect(cause).toContain('only one try to renew');
    expect(fixes[0]).toMatchObject({ id: 'longer-lease', outcome: 'ends', changes: { leaseDurationMs: 137_000 } });
    expect(fixes[0]!.price).toContain('An Azure blob lease lasts 15 to 60 s, or for ever');
  });
});

describe('a liveness probe that restarts a busy instance', () => {
  const REPORT = 'reports/h2-liveness-one-replica';
  const slow = (factor: number) => [{ atMs: 25_000, do: 'slow', target: 'worker-1', factor, forMs: 150_000 }];

  test.each<[string, Variant, number]>([
    ['a slowdown', {}, 30_000],
    ['long jobs', { script: changeFor('processingMs', [24_900, 300], 150_000) }, 30_000],
    ['a slowdown beside a second worker', { parameters: { workers: 2 } }, 30_000],
    ['a milder slowdown', { parameters: { healthCheckMs: 10_000, unhealthyAfter: 3 }, script: slow(20) }, 8_000],
  ])('gets a timeout that outlasts a job, with %s', (_, variant, healthTimeoutMs) => {
    const { id, fixes } = getAnswer(REPORT, variant);
    expect(id).toBe('liveness-kills-busy');
    expect(fixes[0]).toMatchObject({ outcome: 'ends', changes: { healthTimeoutMs } });
  });

  test('gets no timeout of several minutes', () => {
    expect(getAnswer(REPORT, { script: slow(1_000) }).fixes.map(({ id }) => id)).toEqual(['readiness-only']);
  });

  test('is not mistaken for a concurrency limit when it leaves no worker', () => {
    expect(getAnswer(REPORT, { parameters: { clientTimeoutMs: 30_000 } }).id).toBe('liveness-kills-busy');
  });
});

describe('a short spike', () => {
  const REPORT = 'reports/h2-one-slow-request';

  test.each<[string, Variant]>([
    ['one slow request', {}],
    ['one request of a minute', { script: changeFor('processingMs', [60_000, 300], 1_000) }],
    ['three slow requests', { script: changeFor('processingMs', [24_900, 300], 60_000) }],
    ['a slow request at each of two workers', { parameters: { workers: 2, arrivalRatePerSecond: 4 } }],
    ['a slow request before impatient clients', { parameters: { clientTimeoutMs: 10_000 } }],
  ])('of %s is no overload', (_, variant) => {
    expect(getAnswer(REPORT, variant)).toMatchObject({
      id: 'uneven-load',
      fixes: [],
      advice: expect.stringContaining('plan capacity from the load that lasts'),
    });
  });

  test('of arrivals is a burst', () => {
    expect(getAnswer(REPORT, { script: changeFor('arrivalRatePerSecond', [100, 1], 1_500) }).id).toBe('burst');
  });

  test('does not count in the capacity for a lasting overload', () => {
    // 4 jobs/s of 300 ms keep 1.2 workers busy.
    const { id, fixes } = getAnswer(REPORT, { parameters: { arrivalRatePerSecond: 4 } });
    expect([id, fixes[0]!.changes]).toEqual(['overload', { workers: 2 }]);
  });
});

describe('a poison message in a FIFO group', () => {
  const REPORT = 'reports/q2-fifo-thousand-deliveries';

  test.each<[Parameters, RegExp]>([
    [{}, /for 8 h/],
    [{ maxReceiveCount: 100 }, /for 5\d min/],
    [{ maxReceiveCount: 15, backoffBaseMs: 900_000, backoffCapMs: 900_000, visibilityTimeoutMs: 900_000 }, /for 3 h/],
    [{ fifoGroups: 3, workers: 2, poisonItems: [2, 4] }, /for 8 h/],
  ])('is told by the time that it blocks the group, with %j', (parameters, duration) => {
    const { id, harm, cause, fixes } = getAnswer(REPORT, { parameters });
    expect(id).toBe('poison-message');
    expect(harm).toMatch(/^The slowest jobs took/);
    expect(cause).toContain('blocks its FIFO group');
    expect(cause).toMatch(duration);
    expect(fixes[0]!.changes).toEqual({ maxReceiveCount: 3 });
  });

  test('is only a dead letter if it gets few deliveries', () => {
    expect(getAnswer(REPORT, { parameters: { maxReceiveCount: 3 } }).id).toBe('dead-lettered-poison');
  });
});

describe('a lost quorum', () => {
  const REPORT = 'reports/r2-dead-voters';
  const replaceOne = [crash('server-3', 20_000), { atMs: 50_000, do: 'addServer', target: 'server-4' }];

  test.each<[string, Variant]>([
    ['Servers 4 and 5 were', {}],
    ['Server 3 was', { parameters: { servers: 3 }, script: [...replaceOne, crash('server-1', 100_000)] }],
  ])('names the dead voters: %s replaced', (subject, variant) => {
    const { cause, advice } = getAnswer(REPORT, variant);
    expect(cause).toContain(`${subject} replaced, but never removed`);
    expect(advice).toMatch(/^Remove each crashed member before you add/);
  });

  test('does not blame them if it would be lost without them too', () => {
    const script = [...replaceOne, crash('server-1', 100_000), crash('server-2', 100_000)];
    expect(getAnswer(REPORT, { parameters: { servers: 3 }, script }).cause).not.toContain('replaced');
  });
});

test('a key that gives up the order is a harm only for those who need it', () => {
  expect(getAnswer('finer-key').cause).toContain('if you need order');
});

test.each([
  ['s=delete-after&do=pause:result-store@10976,terminate:worker-3@20201', 'The freeze of the album at 11 s'],
  ['s=delete-after&do=crash:result-store@14000', 'The crash of the album at 14 s'],
  ['s=cooperative-rebalance&do=crash:consumer-1@14845', 'After the crash of consumer 1 at 14.8 s, only 2 of the 3'],
  ['s=cooperative-rebalance&do=pause:consumer-2@12000', 'After the freeze of consumer 2 at 12 s, only 2 of the 3'],
])('the cause of %s names what the user broke', (link, text) => {
  expect(getAnswer(link)).toMatchObject({ isOnlyPresent: false, cause: expect.stringContaining(text) });
});

describe('a consumer that crashes and restarts within a long session', () => {
  test('gets a session of 10 s', () => {
    const { fixes } = getAnswer('reports/crash-restart-session');
    expect(fixes).toContainEqual(
      expect.objectContaining({ id: 'shorter-session', changes: { sessionTimeoutMs: 10_000 } }),
    );
  });

  test('gets no advice about a whole group if it is alone', () => {
    expect(JSON.stringify(getAnswer('reports/crash-restart-session'))).not.toMatch(/whole group|cooperative/i);
  });
});
