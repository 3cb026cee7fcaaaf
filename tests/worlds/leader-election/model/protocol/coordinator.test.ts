import { describe, expect, test } from 'vitest';
import { notModelled } from '#worlds/leader-election/model/notModelled.ts';
import {
  type Coordinator,
  getCoordinatorProcess,
  type StrategyId,
} from '#worlds/leader-election/model/protocol/index.ts';
import { ProcessHarness } from './processHarness.ts';

const SERVICE = 'lock-service';
const at = (strategy: StrategyId, changed = {}, disk?: unknown, address = 'coordinator-1') =>
  new ProcessHarness(getCoordinatorProcess(strategy), address, { strategy, ...changed }, disk);

/** The number of the request that was just sent. */
const asked = (bench: ProcessHarness, kind: string) => bench.sent(kind)[0]!.number;

/** A coordinator that has found the lease free, requested it and been granted it. */
function leader(changed = {}): ProcessHarness {
  const bench = at('lease', changed).timer('retry');
  bench.receive(SERVICE, 'record', { number: asked(bench, 'observe'), holder: null, leaseToken: 32, revision: 4 });
  return bench.receive(SERVICE, 'granted', { number: asked(bench, 'acquire'), token: 33, revision: 5 });
}

describe('a lease (client-go, leaderelection.go)', () => {
  test('acquires a free record at the observed revision', () => {
    const bench = at('lease').timer('retry');
    bench.receive(SERVICE, 'record', { number: asked(bench, 'observe'), holder: null, leaseToken: 32, revision: 4 });
    expect(bench.stateName).toBe('campaigning');
    expect(bench.sent('acquire')).toMatchObject([{ to: SERVICE, expectedRevision: 4 }]);
  });

  test('a standby retries after the retry period times one plus up to 1.2 (JitterUntil)', () => {
    const bench = at('lease').timer('retry');
    const held = { holder: 'coordinator-2', leaseToken: 33, revision: 4 };
    bench.receive(SERVICE, 'record', { number: asked(bench, 'observe'), ...held });
    // The harness draws 0.5: 500 × (1 + 1.2 × 0.5).
    expect(bench.timerMs('retry')).toBe(800);
  });

  test.each([
    ['lease', { expiryJudgedBy: 'standby' }, 'observe'],
    ['lease', { expiryJudgedBy: 'service' }, 'acquire'],
    ['lockDelay', {}, 'acquire'],
  ] as const)('%s %o: an unanswered request is retried, but not before a reply could arrive', (id, more, what) => {
    const bench = at(id, { ...more, linkMs: 700 }).timer('retry');
    expect(bench.sent(what)).toHaveLength(1);
    expect(bench.timerMs('retry')).toBe(2 * 700 + 5 + 800);
    expect(bench.timer('retry').sent(what)).toHaveLength(1);
    expect(bench.timer('retry').sent(what)).toHaveLength(1);
  });

  test('an unanswered request for a free lease is retried too', () => {
    const bench = at('lease').timer('retry');
    bench.receive(SERVICE, 'record', { number: asked(bench, 'observe'), holder: null, leaseToken: 32, revision: 4 });
    expect(bench.timer('retry').sent('acquire')).toMatchObject([{ expectedRevision: 4 }]);
    // The lease had been granted, and only the reply was lost.
    const own = { holder: 'coordinator-1', leaseToken: 33, revision: 5 };
    bench.receive(SERVICE, 'denied', { number: asked(bench, 'acquire'), ...own });
    expect(bench.sent('acquire')).toMatchObject([{ expectedRevision: 5 }]);
  });

  test('a standby measures from when it first observed a change, and only a change resets that (observedTime)', () => {
    const bench = at('lease').timer('retry');
    const held = { holder: 'coordinator-2', leaseToken: 33, revision: 4 };
    bench.receive(SERVICE, 'record', { number: asked(bench, 'observe'), ...held });
    expect(bench.timerMs('observed')).toBe(4_000);
    bench.timer('retry');
    bench.receive(SERVICE, 'record', { number: asked(bench, 'observe'), ...held });
    expect(bench.timerMs('observed')).toBeUndefined();
    expect(bench.stateName).toBe('standingBy');
    bench.timer('retry');
    bench.receive(SERVICE, 'record', { number: asked(bench, 'observe'), ...held, revision: 5 });
    expect(bench.timerMs('observed')).toBe(4_000);
    expect(bench.timer('observed').facts('leaderSuspected')).toEqual([
      { kind: 'leaderSuspected', who: 'coordinator-2' },
    ]);
    bench.timer('retry');
    bench.receive(SERVICE, 'record', { number: asked(bench, 'observe'), ...held, revision: 5 });
    expect(bench.stateName).toBe('campaigning');
  });

  test('the deadline runs from sending a request, and a reply moves it to that request’s deadline', () => {
    const bench = leader();
    const first = bench.data<Coordinator>().renewedBy!;
    bench.timer('renew');
    const second = asked(bench, 'renew');
    expect(bench.timerMs(`deadline:${second}`)).toBe(2_500);
    bench.receive(SERVICE, 'renewed', { number: second, token: 33, revision: 6 });
    expect(bench.cancels(`deadline:${first}`)).toBe(true);
    expect(bench.cancels(`deadline:${second}`)).toBe(false);
  });

  test('steps down at the deadline of the last answered request, whatever it sent since (RenewDeadline)', () => {
    const bench = leader();
    const first = bench.data<Coordinator>().renewedBy!;
    bench.timer('renew').timer(`deadline:${first}`);
    expect(bench.stateName).toBe('steppedDown');
    expect(bench.facts('leadershipEnded')).toMatchObject([{ token: 33, because: 'deadline' }]);
    expect(bench.data<Coordinator>().isLeading).toBe(false);
  });

  test('starts the deadline with the renewal, not a retry period later as `renew` does, and says so', () => {
    const bench = leader({ renewDeadlineMs: 3_000, retryPeriodMs: 700 }).timer('renew');
    expect(bench.timerMs(`deadline:${asked(bench, 'renew')}`)).toBe(3_000);
    expect(notModelled.find(({ what }) => what.includes('renew deadline'))?.real).toMatch(
      /client-go.*one retry period/,
    );
  });

  test('ignores the deadline of an unanswered request', () => {
    const bench = leader().timer('renew');
    bench.timer(`deadline:${asked(bench, 'renew')}`);
    expect(bench.stateName).toBe('leading');
  });

  test('a reply after its request’s deadline extends nothing', () => {
    const bench = leader();
    const first = bench.data<Coordinator>().renewedBy!;
    bench.timer('renew');
    const second = asked(bench, 'renew');
    bench.timer(`deadline:${first}`).timer(`deadline:${second}`);
    expect(bench.receive(SERVICE, 'renewed', { number: second, token: 33, revision: 6 }).stateName).toBe('steppedDown');
  });

  test('after stepping down, leads again with the same token if a renewal is answered in time', () => {
    const bench = leader();
    bench.timer(`deadline:${bench.data<Coordinator>().renewedBy!}`).timer('renew');
    bench.receive(SERVICE, 'renewed', { number: asked(bench, 'renew'), token: 33, revision: 6 });
    expect(bench.facts('leadershipBegan')).toMatchObject([{ token: 33 }]);
  });

  test('with the rule off, keeps leading after its deadline', () => {
    const bench = leader({ leaderStopsAtDeadline: false });
    expect(bench.timer(`deadline:${bench.data<Coordinator>().renewedBy!}`).stateName).toBe('leading');
  });

  test('steps down immediately on learning that another holds the lease', () => {
    const bench = leader().timer('renew');
    bench.receive(SERVICE, 'lost', { number: asked(bench, 'renew'), token: 33, holder: 'coordinator-2', revision: 9 });
    expect(bench.stateName).toBe('standingBy');
    expect(bench.facts('leadershipEnded')).toMatchObject([{ because: 'lost' }]);
  });

  test('releases the lease on a clean shutdown if configured to (ReleaseOnCancel)', () => {
    expect(leader().command('stop').sent('release')).toMatchObject([{ to: SERVICE, token: 33 }]);
    expect(leader({ releasesOnStop: false }).command('stop').sent('release')).toEqual([]);
  });
});

describe('a leader’s assignment rounds', () => {
  /** A leader in the middle of a round for job 7. */
  const inRound = (changed = {}) => leader(changed).receive('broker', 'jobAdded', { jobId: 7 }).timer('round');

  test('writes after the preparation, with the token from the start of the round', () => {
    const bench = inRound();
    expect(bench.sent('write')).toEqual([]);
    expect(bench.timerMs('prepare')).toBe(500);
    expect(bench.timer('prepare').sent('write')).toMatchObject([{ to: 'storage', jobId: 7, token: 33 }]);
  });

  test('does not write if it steps down during the preparation', () => {
    const bench = inRound();
    bench.timer(`deadline:${bench.data<Coordinator>().renewedBy!}`);
    expect(bench.cancels('prepare')).toBe(true);
    expect(bench.data<Coordinator>().round).toBeUndefined();
  });

  test('with `leaderChecksBeforeWrite`, checks first and prepares only if it still leads', () => {
    const bench = inRound({ leaderChecksBeforeWrite: true });
    expect(bench.timerMs('prepare')).toBeUndefined();
    const number = asked(bench, 'check');
    expect(bench.receive(SERVICE, 'checked', { number, holds: true }).timerMs('prepare')).toBe(500);
    const other = inRound({ leaderChecksBeforeWrite: true });
    other.receive(SERVICE, 'checked', { number: asked(other, 'check'), holds: false });
    expect(other.facts('leadershipEnded')).toMatchObject([{ because: 'lost' }]);
  });

  test('ignores the reply to a check from an earlier leadership', () => {
    const bench = inRound({ leaderChecksBeforeWrite: true });
    const number = asked(bench, 'check');
    bench.timer(`deadline:${bench.data<Coordinator>().renewedBy!}`).timer('renew');
    bench.receive(SERVICE, 'renewed', { number: asked(bench, 'renew'), token: 33, revision: 6 });
    expect(bench.receive(SERVICE, 'checked', { number, holds: true }).timerMs('prepare')).toBeUndefined();
  });

  test('does not rewrite a job while its write is pending, and removes it once accepted', () => {
    const bench = inRound().timer('prepare');
    expect(bench.timer('round').timerMs('prepare')).toBeUndefined();
    bench.receive('storage', 'written', { jobId: 7, token: 33, accepted: true, highestToken: 33 });
    expect(bench.data<Coordinator>().jobs).toEqual([]);
    // An older list of the broker does not bring it back.
    expect(bench.receive('broker', 'listed', { jobs: [7, 8] }).data<Coordinator>().jobs).toEqual([8]);
  });

  test('steps down when a write is refused because of a higher token', () => {
    const bench = inRound().timer('prepare');
    bench.receive('storage', 'written', { jobId: 7, token: 33, accepted: false, highestToken: 34 });
    expect(bench.facts('leadershipEnded')).toMatchObject([{ because: 'higherToken' }]);
    expect(bench.timerMs('retry')).toBeGreaterThan(0);
  });

  test('assigns workers round robin', () => {
    const bench = leader();
    for (const jobId of [1, 2, 3, 4]) bench.receive('broker', 'jobAdded', { jobId });
    bench.timer('round').timer('prepare');
    expect(bench.sent('write').map(({ worker }) => worker)).toEqual(['worker-1', 'worker-2', 'worker-3', 'worker-1']);
  });
});

describe('a session in the queue (ZooKeeper recipes)', () => {
  const first = () => {
    const bench = at('session').timer('ping');
    const standing = { node: 33, isFirst: true, leader: 'coordinator-1', token: 33, revision: 33 };
    return bench.receive(SERVICE, 'standing', { number: asked(bench, 'join'), ...standing });
  };

  test('pings after a third of the timeout, and considers itself disconnected after two thirds', () => {
    const bench = at('session').timer('ping');
    expect(bench.timerMs('ping')).toBe(1_000);
    expect(bench.timerMs(`deadline:${asked(bench, 'join')}`)).toBe(2_000);
  });

  test('the first in the queue leads with its number as the token, and steps down when disconnected', () => {
    const bench = first();
    expect(bench.facts('leadershipBegan')).toMatchObject([{ token: 33 }]);
    bench.timer(`deadline:${bench.data<Coordinator>().renewedBy!}`);
    expect(bench.stateName).toBe('steppedDown');
  });

  test('being first is not enough: the session must be known to be alive', () => {
    const bench = at('session', {}, undefined, 'coordinator-2').timer('ping');
    const join = asked(bench, 'join');
    bench.receive(SERVICE, 'standing', { number: join, node: 34, isFirst: false, leader: 'coordinator-1' });
    bench.timer(`deadline:${join}`).receive(SERVICE, 'watchFired', { node: 33 });
    const now = { node: 34, isFirst: true, leader: 'coordinator-2', token: 34, revision: 34 };
    bench.receive(SERVICE, 'standing', { number: asked(bench, 'look'), ...now });
    expect(bench.stateName).not.toBe('leading');
  });

  test('any ping reply says who is first, even if other messages were lost', () => {
    const bench = at('session', {}, undefined, 'coordinator-2').timer('ping');
    const second = { node: 34, isFirst: false, leader: 'coordinator-1', token: 34, revision: 34 };
    bench.receive(SERVICE, 'standing', { number: asked(bench, 'join'), ...second });
    bench.receive(SERVICE, 'watchFired', { node: 33 }).timer('ping');
    bench.receive(SERVICE, 'pong', { ...second, number: asked(bench, 'ping'), isFirst: true, leader: 'coordinator-2' });
    expect(bench.facts('leadershipBegan')).toMatchObject([{ token: 34 }]);
  });

  test('rejoins at the end of the queue after its session expires', () => {
    const bench = first().timer('ping');
    bench.receive(SERVICE, 'pong', { number: asked(bench, 'ping'), node: null });
    expect(bench.facts('leadershipEnded')).toMatchObject([{ because: 'lost' }]);
    expect(bench.timer('ping').sent('join')).toHaveLength(1);
  });
});

describe('without a lock service', () => {
  test('heartbeat: takes over with the next token after the timeout, without asking anyone', () => {
    const bench = at('heartbeat', {}, undefined, 'coordinator-2').receive('coordinator-1', 'heartbeat', { token: 33 });
    expect(bench.timerMs('suspicion')).toBe(2_000);
    bench.timer('suspicion');
    expect(bench.stateName).toBe('leading');
    expect(bench.sent('heartbeat')).toMatchObject([
      { to: 'coordinator-1', token: 34 },
      { to: 'coordinator-3', token: 34 },
    ]);
  });

  test('heartbeat: a leader steps down for a higher token, but not for a lower one', () => {
    const bench = at('heartbeat');
    expect(bench.receive('coordinator-2', 'heartbeat', { token: 32 }).stateName).toBe('leading');
    expect(bench.receive('coordinator-2', 'heartbeat', { token: 34 }).facts('leadershipEnded')).toMatchObject([
      { because: 'higherToken' },
    ]);
  });

  test.each(['heartbeat', 'bully'] as const)('%s: a leader that storage refuses waits for its successor', (id) => {
    const bench = at(id, {}, undefined, id === 'bully' ? 'coordinator-3' : 'coordinator-1');
    expect(bench.stateName).toBe('leading');
    bench.receive('storage', 'written', { jobId: 7, token: 33, accepted: false, highestToken: 34 });
    expect(bench.stateName).toBe('standingBy');
    expect(bench.timerMs('suspicion')).toBe(2_000);
  });

  test('bully: asks all higher-numbered coordinators, and wins if none answers in time (Garcia-Molina 1982)', () => {
    const bench = at('bully', {}, undefined, 'coordinator-2').timer('suspicion');
    expect(bench.sent('election').map(({ to }) => to)).toEqual(['coordinator-3']);
    expect(bench.timerMs('answer')).toBe(1_000);
    expect(
      bench
        .timer('answer')
        .sent('victory')
        .map(({ to }) => to),
    ).toEqual(['coordinator-1', 'coordinator-3']);
    expect(bench.stateName).toBe('leading');
  });

  test('bully: waits after an answer, and ends its election on a higher coordinator’s victory', () => {
    const bench = at('bully', {}, undefined, 'coordinator-2').timer('suspicion').receive('coordinator-3', 'answer');
    expect(bench.timer('answer').stateName).toBe('campaigning');
    expect(bench.receive('coordinator-3', 'victory', { token: 34 }).stateName).toBe('standingBy');
  });

  test('bully: answers and overrules a lower coordinator’s election', () => {
    const bench = at('bully', {}, undefined, 'coordinator-2').receive('coordinator-1', 'election');
    expect(bench.sent('answer').map(({ to }) => to)).toEqual(['coordinator-1']);
    expect(bench.stateName).toBe('campaigning');
  });

  test('static: only coordinator 1 ever leads, also after a restart', () => {
    expect(at('static', {}, { highestToken: 33 }).stateName).toBe('leading');
    expect(at('static', {}, undefined, 'coordinator-2').command('elect').stateName).toBe('standingBy');
  });
});
