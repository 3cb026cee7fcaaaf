import { describe, expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { askWhy, createScenario } from '../../../support/askWhy.ts';

const create = (parameters: Scenario['parameters'], ...script: Scenario['script']) =>
  createScenario('leader-election', parameters, script);
const NO_LEADER = { kind: 'noLeader' } as const;
const KUBERNETES = {
  coordinators: 1,
  leaseDurationMs: 15_000,
  renewDeadlineMs: 10_000,
  retryPeriodMs: 2_000,
  linkMs: 10,
};

describe('why nobody leads', () => {
  it('names total message loss, and not a pause that has ended', () => {
    const scenario = create(
      {},
      { atMs: 4_533.185, do: 'pause', target: 'leader', forMs: 8_000 },
      { atMs: 8_421.501, do: 'set', parameter: 'messageLossProbability', value: 1 },
    );
    expect(askWhy(scenario, NO_LEADER, 24_000)).toEqual([
      'All messages have been lost since 8.4 s.',
      'Without the lock service, nobody can be elected.',
    ]);
  });

  it('names the broken link of the only coordinator, and no other coordinators', () => {
    const scenario = create(KUBERNETES, {
      atMs: 20_000,
      do: 'cut',
      from: 'coordinator-1',
      to: 'lock-service',
      bothWays: true,
    });
    expect(askWhy(scenario, NO_LEADER, 40_010)).toEqual([
      'The link between coordinator 1 and the lock service broke at 20 s.',
      'Coordinator 1 couldn’t renew its lease, and stepped down at 28.1 s.',
      'Coordinator 1 gets no answer from the lock service, so nobody can be elected.',
    ]);
  });

  // https://github.com/Mellanox/network-operator/pull/3256
  it('says that a healthy leader gave up during an outage of the lock service', () => {
    const scenario = create(
      KUBERNETES,
      { atMs: 20_000, do: 'crash', target: 'lock-service' },
      { atMs: 40_000, do: 'restart', target: 'lock-service' },
    );
    const start = [
      'The lock service crashed at 20 s.',
      'Coordinator 1 couldn’t renew its lease, and stepped down at 28.1 s.',
    ];
    expect(askWhy(scenario, NO_LEADER, 35_000)).toEqual([...start, 'Without the lock service, nobody can be elected.']);
    expect(askWhy(scenario, NO_LEADER, 35_000, 60_000)).toEqual([
      ...start,
      expect.stringMatching(/^It led again at 40/),
    ]);
  });

  it('names a latency that was raised during the run', () => {
    const scenario = create({ coordinators: 1 }, { atMs: 3_000, do: 'set', parameter: 'linkMs', value: 2_000 });
    expect(askWhy(scenario, NO_LEADER, 20_000).join(' ')).toMatch(
      /its answer takes up to 4(\.\d+)? s, but the deadline/,
    );
  });

  it('names the crash of the only coordinator', () => {
    const scenario = create({ coordinators: 1 }, { atMs: 3_000, do: 'crash', target: 'leader' });
    expect(askWhy(scenario, NO_LEADER, 20_000)).toEqual([
      'Coordinator 1 crashed at 3 s.',
      'There is no other coordinator.',
    ]);
  });
});

it('a standby does not blame a link that works again', () => {
  const scenario = create(
    {},
    { atMs: 1_000, do: 'cut', from: 'coordinator-2', to: 'lock-service', bothWays: true },
    { atMs: 6_000, do: 'mend', from: 'coordinator-2', to: 'lock-service', bothWays: true },
  );
  expect(askWhy(scenario, { kind: 'address', id: 'coordinator-2' }, 6_001)[0]).toMatch(
    /^Coordinator 1 last renewed its lease/,
  );
});

describe('overlapping faults and one-way link failures', () => {
  const oneWay = (atMs: number, from: string, to: string) => ({ atMs, do: 'cut', from, to, bothWays: false });
  const askAfterwards = (scenario: Scenario, atMs: number) => askWhy(scenario, NO_LEADER, atMs, 30_000).join(' ');

  it('names the direction in which the heartbeats are lost, and not the other one', () => {
    const scenario = create(
      { strategy: 'heartbeat', coordinators: 2 },
      oneWay(3_000, 'coordinator-1', 'coordinator-2'),
      oneWay(3_500, 'coordinator-2', 'coordinator-1'),
    );
    expect(askWhy(scenario, { kind: 'promise', id: 'atMostOneLeader' }, 10_000)[0]).toBe(
      'The link from coordinator 1 to coordinator 2 broke at 3 s.',
    );
  });

  it('names both faults if each took some of the renewals', () => {
    const scenario = create(
      {},
      oneWay(5_000, 'coordinator-1', 'lock-service'),
      { atMs: 6_000, do: 'mend', from: 'coordinator-1', to: 'lock-service', bothWays: false },
      oneWay(6_000, 'lock-service', 'coordinator-1'),
    );
    expect(askAfterwards(scenario, 8_000)).toContain(
      'The link from coordinator 1 to the lock service broke at 5 s. The link from the lock service to coordinator 1 broke at 6 s.',
    );
  });

  it('names the slow direction of a link, and not a request that is on its way in the other', () => {
    const slowLink = { do: 'slowLink', from: 'lock-service', to: 'coordinator-1', bothWays: false, byMs: 4_000 };
    expect(askWhy(create({}, { atMs: 5_000, ...slowLink }), NO_LEADER, 8_000)[0]).toBe(
      'The link from the lock service to coordinator 1 became 4 s slower at 5 s.',
    );
  });

  it('names the slow disk of the lock service', () => {
    const scenario = create({}, { atMs: 5_000, do: 'slow', target: 'lock-service', factor: 1_000 });
    expect(askWhy(scenario, NO_LEADER, 8_000)[0]).toBe(
      'The lock service became slow at 5 s: a disk write took 5 s instead of 5 ms.',
    );
  });

  it('names a second fault that held up the takeover', () => {
    const scenario = create(
      { coordinators: 2 },
      { atMs: 5_000, do: 'crash', target: 'coordinator-1' },
      { atMs: 6_000, do: 'pause', target: 'coordinator-2', forMs: 10_000 },
    );
    expect(askAfterwards(scenario, 8_000)).toMatch(/^Coordinator 1 crashed at 5 s\..*Coordinator 2 was frozen at 6 s/);
  });

  it('says that a release was lost', () => {
    const scenario = create({}, oneWay(5_000, 'coordinator-1', 'lock-service'), {
      atMs: 5_100,
      do: 'stop',
      target: 'leader',
    });
    expect(askAfterwards(scenario, 6_000)).toContain(
      'but its release of the lease didn’t get through. The link from coordinator 1 to the lock service broke at 5 s.',
    );
  });
});

// https://github.com/open-telemetry/opentelemetry-operator/issues/3058
it('a lease that is not released: says which timers decided how long nobody led', () => {
  const parameters = { coordinators: 2, leaseDurationMs: 137_000, renewDeadlineMs: 107_000, retryPeriodMs: 26_000 };
  const scenario = create(
    { ...parameters, releasesOnStop: false, linkMs: 5 },
    { atMs: 60_000, do: 'stop', target: 'leader' },
  );
  const [shutdown, takeover] = askWhy({ ...scenario, untilMs: 300_000 }, NO_LEADER, 61_000, 300_000);
  expect(shutdown).toBe('Coordinator 1 shut down at 60 s, without releasing the lease.');
  expect(takeover).toMatch(/2 min 17 s lease.*first saw the last renewal.*next retry came 14\.7 s/);
});
