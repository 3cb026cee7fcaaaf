import { expect, test } from 'vitest';
import { world } from '#worlds/load-balancing/world.ts';
import { askWhyAtEnd, type RunOptions } from '../../../support/askWhyAtEnd.ts';

const ask = (run: RunOptions, subject: number | string) => askWhyAtEnd(world, run, subject);
const FAST_LINKS = { linkMs: 5, submitLinkMs: 5 };
const STRICT_CHECKS = { healthCheckMs: 1_000, healthTimeoutMs: 300, unhealthyAfter: 1 };

// https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/1064
test('explains that jobs go to a stopped worker until the health checks notice', () => {
  const run = {
    untilMs: 60_000,
    parameters: {
      ...FAST_LINKS,
      workers: 3,
      arrivalRatePerSecond: 6,
      processingMs: 200,
      clientTimeoutMs: 10_000,
      healthCheckMs: 5_000,
      healthTimeoutMs: 2_000,
      unhealthyAfter: 2,
      healthyAfter: 2,
    },
    script: [
      { atMs: 10_000, do: 'crash', target: 'worker-1' },
      { atMs: 30_000, do: 'restart', target: 'worker-1' },
    ],
  } as const;
  expect(ask(run, 70).text).toMatch(
    /Worker 1 crashed at 10 s\. Health checks hadn’t noticed yet, so job 70 still went there/,
  );
});

test('names the health checks when they take busy workers out and clients give up', () => {
  const run = {
    untilMs: 30_000,
    parameters: {
      ...FAST_LINKS,
      ...STRICT_CHECKS,
      workers: 4,
      arrivalRatePerSecond: 2,
      processingMs: 1_800,
      clientTimeoutMs: 4_000,
    },
  };
  const timeouts = Array.from({ length: 10 }, (_, index) => ask(run, 20 + index).text).filter((text) =>
    text.includes('give up'),
  );
  expect(timeouts.length).toBeGreaterThan(2);
  for (const text of timeouts) expect(text).toMatch(/Health checks took (a busy worker|busy workers) out of rotation/);
});

test('does not call a worker busy when a broken link failed its health check', () => {
  const run = {
    untilMs: 8_000,
    parameters: { ...FAST_LINKS, ...STRICT_CHECKS, healthyAfter: 5, workers: 2, processingMs: 50 },
    script: [
      { atMs: 3_000, do: 'cut', from: 'worker-1', to: 'dispatcher', bothWays: false },
      { atMs: 7_000, do: 'mend', from: 'worker-1', to: 'dispatcher', bothWays: false },
    ],
  } as const;
  expect(ask(run, 'worker-1').text).toMatch(
    /The link from worker 1 to the load balancer broke at 3 s\. Worker 1 failed its health check/,
  );
});

test('quotes the settings that were in force when a client gave up', () => {
  const run = {
    untilMs: 20_000,
    parameters: { ...FAST_LINKS, workers: 1, arrivalRatePerSecond: 3, processingMs: 1_000, clientTimeoutMs: 2_000 },
    script: [
      { atMs: 10_000, do: 'set', parameter: 'clientTimeoutMs', value: 9_000 },
      { atMs: 10_000, do: 'set', parameter: 'arrivalRatePerSecond', value: 7 },
    ],
  } as const;
  expect(ask(run, 10).text).toMatch(/give up\? Jobs arrived faster.*timed out after 2 s/);
});

test('does not compare the only worker with others', () => {
  const run = { untilMs: 5_000, parameters: { workers: 1, processingMs: 100, dispatchPolicy: 'leastBusy' } };
  expect(ask(run, 1).text).toBe('Why did worker 1 get job 1? Worker 1 was the only worker that could get jobs.');
});
