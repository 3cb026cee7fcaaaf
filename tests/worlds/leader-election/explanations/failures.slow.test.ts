import { describe, expect, test } from 'vitest';
import { plainText } from '#engine/narration/wording.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createScenario } from '../../../support/askWhy.ts';
import { diagnose, loadCase, loadReport } from '../../../support/fixes.ts';
import { testFailures } from '../../../support/testFailures.ts';

const ONLY_MORE_REQUESTS = 'It only adds requests, which cost nothing in the model.';
const CEILING = 'The stretched timer would be beyond its ceiling, so it is not offered.';
const FLOOR = 'The stretched timers are longer than those that vendors use, so they are shortened.';

testFailures('leader-election', {
  extremes: {
    coordinators: ['no-standby', 'More standbys only add requests, unless all of them watch the leader.'],
    leaseDurationMs: ['timers-out-of-order', 'failover-time'],
    renewDeadlineMs: ['renewal-too-slow', 'timers-out-of-order'],
    retryPeriodMs: [ONLY_MORE_REQUESTS, 'timers-out-of-order'],
    retryJitterFactor: ['Standbys ask at the same time, which costs nothing in the model.', 'failover-time'],
    sessionTimeoutMs: ['renewal-too-slow', 'failover-time'],
    sessionGraceFactor: [
      'It can’t be below 1, at which the session ends no earlier than its leader stops.',
      'failover-time',
    ],
    lockDelayMs: ['zombie-leader', 'failover-time'],
    heartbeatIntervalMs: [ONLY_MORE_REQUESTS, 'false-failover'],
    failureTimeoutMs: ['false-failover', 'failover-time'],
    phiThreshold: ['false-failover', 'failover-time'],
    answerTimeoutMs: ['answer-timeout-too-short', 'failover-time'],
    workers: ['backlog', 'Idle workers do no harm.'],
  },
  stretchExceptions: {
    'timeout-too-short': CEILING,
    'reports/k8s-lease-3256': CEILING,
    'reports/kube-vip-flaps-1429': CEILING,
    'reports/l1-lease-opensearch-1545': CEILING,
    'reports/l1-one-try-to-renew': CEILING,
    's=kill-the-coordinator&set=leaseDurationMs:60000,renewDeadlineMs:30000,retryPeriodMs:20000,arrivalRatePerSecond:0.2&until=200000&do=pause:lock-service;forMs=40000@55000':
      CEILING,
    's=kill-the-coordinator&set=strategy:session&do=cut:coordinator-1;lock-service@8200,mend:coordinator-1;lock-service@9200&until=40000':
      CEILING,
    'defaults-kubernetes': FLOOR,
    'defaults-zookeeper': FLOOR,
  },
});

const SECOND_MS = 1_000;
const MINUTE_MS = 60_000;
const KUBERNETES = {
  leaseDurationMs: 15_000,
  renewDeadlineMs: 10_000,
  retryPeriodMs: 2_000,
  linkMs: 5,
  arrivalRatePerSecond: 0.05,
};

const create = (untilMs: number, parameters: Scenario['parameters'], ...script: Scenario['script']): Scenario => ({
  ...createScenario('leader-election', parameters, script),
  untilMs,
});

const getChanges = (scenario: Scenario) =>
  diagnose(scenario)
    .flatMap(({ fixes, foldedFixes }) => [...fixes, ...foldedFixes])
    .map(({ changes }) => changes);

describe('an outage of the lock service', () => {
  const createOutage = (strategy: string, outageMs: number) =>
    create(
      outageMs + MINUTE_MS,
      { ...KUBERNETES, strategy, sessionTimeoutMs: 10_000 },
      { atMs: 20_000, do: 'crash', target: 'lock-service' },
      { atMs: 20_000 + outageMs, do: 'restart', target: 'lock-service' },
    );

  test.each(['lease', 'session', 'lockDelay'])('of ten minutes gets advice, and no longer %s', (strategy) => {
    const scenario = createOutage(strategy, 10 * MINUTE_MS);
    expect(diagnose(scenario)).toMatchObject([
      { failure: { id: 'renewal-too-slow' }, advice: expect.stringMatching(/lock service.*highly available/) },
    ]);
    expect(getChanges(scenario)).toEqual([]);
  });

  test('of half a minute gets at most the lease of OpenShift', () => {
    expect(getChanges(createOutage('lease', 30 * SECOND_MS))).toMatchObject([{ leaseDurationMs: 137 * SECOND_MS }]);
  });
});

describe('reports', () => {
  test('a slow API server gets a longer deadline and a longer lease', () => {
    const [first] = getChanges(loadReport('l1-lease-opensearch-1545'));
    expect(first!.renewDeadlineMs).toBeGreaterThan(12_000);
    expect(first!.leaseDurationMs).toBeGreaterThan(Number(first!.renewDeadlineMs));
  });

  test('a lock that expires during its task is renewed, and gets neither another clock nor a huge lease', () => {
    const all = getChanges(loadReport('l2-lock-expires-gocron-799'));
    expect(all[0]!.retryPeriodMs).toBeLessThan(8_000);
    expect(all.filter((changes) => 'expiryJudgedBy' in changes || Number(changes.leaseDurationMs) > MINUTE_MS)).toEqual(
      [],
    );
  });
});

describe('failover time', () => {
  const crash = { atMs: 30_000, do: 'crash', target: 'leader' };

  test('a lease of an hour is shortened to the defaults of Kubernetes, with fencing', () => {
    const timers = { leaseDurationMs: 60 * MINUTE_MS, renewDeadlineMs: 40 * MINUTE_MS, retryPeriodMs: 10 * MINUTE_MS };
    expect(getChanges(create(3 * MINUTE_MS, { ...KUBERNETES, ...timers, storageChecksTokens: false }, crash))).toEqual([
      { leaseDurationMs: 15_000, renewDeadlineMs: 10_000, retryPeriodMs: 2_000, storageChecksTokens: true },
    ]);
  });

  test('names the timers, and does not promise that a lease prevents two leaders', () => {
    const { cause, advice } = diagnose(loadCase('lock-delay'))[0]!;
    expect(cause).toMatch(/session timeout of 3 s.*lock delay of 5 s/);
    expect(advice).toMatch(/two leaders rare, and fencing limits the damage/);
  });

  test('does not explain a gap that an outage prolongs', () => {
    const scenario = create(3 * MINUTE_MS, KUBERNETES, crash, { atMs: 31_000, do: 'crash', target: 'lock-service' });
    expect(diagnose(scenario)[0]!.failure?.id).toBe('lock-service-unreachable');
  });
});

test('a heartbeat every ten minutes is sent more often, instead of waiting longer for it', () => {
  const timers = { heartbeatIntervalMs: 10 * MINUTE_MS, failureTimeoutMs: MINUTE_MS };
  const [first] = getChanges(create(3 * MINUTE_MS, { ...KUBERNETES, strategy: 'heartbeat', ...timers }));
  expect(first).toEqual({ heartbeatIntervalMs: 20_000 });
});

test('a duplicate that no second leader caused is not blamed on a split brain', () => {
  const scenario = create(
    30_000,
    { strategy: 'heartbeat', coordinators: 2, itemCount: 3 },
    { atMs: 1_000, do: 'cut', from: 'result-store', to: 'worker-1', bothWays: false },
    { atMs: 6_000, do: 'mend', from: 'result-store', to: 'worker-1', bothWays: false },
    { atMs: 20_000, do: 'cut', from: 'coordinator-1', to: 'coordinator-2' },
  );
  const [first] = diagnose(scenario);
  expect(first!.failure?.id).toBe('reassigned-job');
  expect(plainText(first!.cause)).toMatch(/^A worker got no answer in time when it saved the result of job 1/);
});

test('a long outage is named, and not the slow network that cost a moment before it', () => {
  const scenario = create(
    45_000,
    { linkJitterMs: 800 },
    { atMs: 8_800, do: 'crash', target: 'lock-service' },
    { atMs: 23_800, do: 'restart', target: 'lock-service' },
  );
  expect(diagnose(scenario)[0]!.cause).toMatch(/^After the crash of the lock service .* for 15 s\./);
});
