import { describe, expect, test } from 'vitest';
import { type LockService, lockService } from '#worlds/leader-election/model/protocol/index.ts';
import { ProcessHarness } from './processHarness.ts';

const at = (changed = {}, disk?: unknown) => new ProcessHarness(lockService, 'lock-service', changed, disk);
const [one, two, three] = ['coordinator-1', 'coordinator-2', 'coordinator-3'] as const;

describe('a lease whose expiry the standbys judge (client-go, leaderelection.go)', () => {
  test('replies and announces a grant only after the disk sync', () => {
    const service = at().receive(one, 'acquire', { number: 1, expectedRevision: 0 });
    const { now, durably } = service.effects();
    expect(now.filter(({ kind }) => kind === 'send' || kind === 'note')).toEqual([]);
    expect(durably.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['send', 'note']));
    expect((service.disk as LockService).grant?.holder).toBe(one);
  });

  test('updates the record only for a request with the latest revision, whoever holds it (Update with a resourceVersion)', () => {
    const service = at().receive(one, 'acquire', { number: 1, expectedRevision: 0 });
    service.receive(two, 'acquire', { number: 1, expectedRevision: 0 });
    expect(service.sent('denied')).toMatchObject([{ to: two, holder: one, revision: 1 }]);
    service.receive(one, 'renew', { number: 2, token: 33 });
    expect(service.receive(two, 'acquire', { number: 2, expectedRevision: 1 }).sent('granted')).toEqual([]);
    service.receive(two, 'acquire', { number: 3, expectedRevision: 2 });
    expect(service.sent('granted')).toMatchObject([{ to: two, token: 34 }]);
  });

  test('the first token is as configured, and each grant has the next one (Kleppmann 2016)', () => {
    const service = at({ firstToken: 7 });
    for (const token of [7, 8, 9]) {
      const expectedRevision = service.data<LockService>().revision;
      service.receive(one, 'acquire', { number: token, expectedRevision });
      expect(service.facts('leaseGranted')).toMatchObject([{ token, holder: one }]);
    }
  });

  test('never expires by the service’s clock', () => {
    expect(at().receive(one, 'acquire', { number: 1, expectedRevision: 0 }).timerMs('expiry')).toBeUndefined();
  });

  test('only the holder of the current grant may renew it', () => {
    const service = at().receive(one, 'acquire', { number: 1, expectedRevision: 0 });
    expect(service.receive(two, 'renew', { number: 1, token: 33 }).sent('lost')).toMatchObject([{ to: two }]);
    expect(service.receive(one, 'renew', { number: 2, token: 32 }).sent('lost')).toMatchObject([{ to: one }]);
    expect(service.receive(one, 'renew', { number: 3, token: 33 }).sent('renewed')).toMatchObject([{ to: one }]);
  });

  test('only the holder may release it, and then anyone may acquire it', () => {
    const service = at().receive(one, 'acquire', { number: 1, expectedRevision: 0 });
    expect(service.receive(two, 'release', { token: 33 }).data<LockService>().grant?.holder).toBe(one);
    service.receive(one, 'release', { token: 33 }).receive(two, 'observe', { number: 1 });
    expect(service.sent('record')).toMatchObject([{ holder: null }]);
  });

  test('reports whether a token is the current one', () => {
    const service = at().receive(one, 'acquire', { number: 1, expectedRevision: 0 });
    expect(service.receive(one, 'check', { number: 2, token: 33 }).sent('checked')).toMatchObject([{ holds: true }]);
    expect(service.receive(two, 'check', { number: 2, token: 33 }).sent('checked')).toMatchObject([{ holds: false }]);
  });
});

describe('a lease whose expiry the service judges', () => {
  const judged = () => at({ expiryJudgedBy: 'service' }).receive(one, 'acquire', { number: 1 });

  test('is not granted again before it expires by the service’s clock', () => {
    const service = judged();
    expect(service.timerMs('expiry')).toBe(4_000);
    expect(service.receive(two, 'acquire', { number: 1 }).sent('denied')).toHaveLength(1);
    expect(service.receive(one, 'renew', { number: 2, token: 33 }).timerMs('expiry')).toBe(4_000);
    expect(service.timer('expiry').facts('leaseExpired')).toMatchObject([{ holder: one, judgedBy: 'service' }]);
    expect(service.receive(two, 'acquire', { number: 2 }).sent('granted')).toMatchObject([{ token: 34 }]);
  });

  test('keeps its holder across a restart, and gets its full duration again', () => {
    const again = at({ expiryJudgedBy: 'service' }, judged().disk);
    expect(again.timerMs('expiry')).toBe(4_000);
    expect(again.stateName).toBe('held');
    expect(again.receive(two, 'acquire', { number: 1 }).sent('denied')).toHaveLength(1);
  });
});

describe('the lock delay (Consul, Sessions: after an invalidation only)', () => {
  const held = () => at({ strategy: 'lockDelay' }).receive(one, 'acquire', { number: 1 });

  test('nobody acquires the lock during the delay, not even the previous holder', () => {
    const service = held().timer('expiry');
    expect(service.timerMs('lockDelay')).toBe(5_000);
    // The delay starts when the expiry is on disk, however slow the disk is.
    expect(service.effects().now.some((effect) => effect.kind === 'startTimer')).toBe(false);
    expect(service.stateName).toBe('delayed');
    for (const who of [one, two]) expect(service.receive(who, 'acquire', { number: 2 }).sent('denied')).toHaveLength(1);
    service.timer('lockDelay');
    expect(service.receive(two, 'acquire', { number: 3 }).sent('granted')).toHaveLength(1);
  });

  test('there is none after a release', () => {
    const service = held().receive(one, 'release', { token: 33 });
    expect(service.stateName).toBe('free');
    expect(service.receive(two, 'acquire', { number: 1 }).sent('granted')).toHaveLength(1);
  });

  test('a restart does not cut it short', () => {
    const again = at({ strategy: 'lockDelay' }, held().timer('expiry').disk);
    expect(again.timerMs('lockDelay')).toBe(5_000);
    expect(again.receive(two, 'acquire', { number: 1 }).sent('denied')).toHaveLength(1);
  });
});

describe('a queue of sessions (ZooKeeper recipes, leader election)', () => {
  const line = (changed = {}) => {
    const service = at({ strategy: 'session', ...changed });
    for (const who of [one, two, three]) service.receive(who, 'join', { number: 1 });
    return service;
  };

  test('each session gets the next number, and the lowest leads', () => {
    const { nodes, grant } = line().data<LockService>();
    expect(nodes).toEqual([one, two, three].map((owner, k) => ({ number: 33 + k, owner })));
    expect(grant).toMatchObject({ holder: one, token: 33 });
  });

  test('joining twice keeps the position', () => {
    expect(line().receive(two, 'join', { number: 9 }).sent('standing')).toMatchObject([{ node: 34, isFirst: false }]);
  });

  test('the leader’s expiry notifies only its successor, which leads with a higher token', () => {
    const service = line().timer(`session:${one}`);
    expect(service.sent('watchFired').map(({ to }) => to)).toEqual([two]);
    expect(service.facts('leaseGranted')).toMatchObject([{ holder: two, token: 34 }]);
    expect(service.receive(two, 'look', { number: 2 }).sent('standing')).toMatchObject([{ isFirst: true, token: 34 }]);
  });

  test('an expiry in the middle notifies the successor, which then watches the new predecessor', () => {
    const service = line().timer(`session:${two}`);
    expect(service.sent('watchFired').map(({ to }) => to)).toEqual([three]);
    service.receive(three, 'look', { number: 2 });
    expect(
      service
        .timer(`session:${one}`)
        .sent('watchFired')
        .map(({ to }) => to),
    ).toEqual([three]);
  });

  test('the naive variant notifies everyone', () => {
    const service = line({ watchesPredecessorOnly: false }).timer(`session:${one}`);
    expect(service.sent('watchFired').map(({ to }) => to)).toEqual([two, three]);
  });

  test('a ping renews a session, but does not create one', () => {
    const service = line();
    expect(service.receive(two, 'ping', { number: 2 }).timerMs(`session:${two}`)).toBe(3_000);
    service.timer(`session:${two}`);
    expect(service.receive(two, 'ping', { number: 3 }).sent('pong')).toMatchObject([{ node: null }]);
  });

  test('after a restart each session gets its full timeout, and expires without a ping', () => {
    const again = at({ strategy: 'session' }, line().disk);
    for (const who of [one, two, three]) expect(again.timerMs(`session:${who}`)).toBe(3_000);
  });

  test('closing a session removes it from the queue immediately', () => {
    const service = line().receive(one, 'leave');
    expect(service.cancels(`session:${one}`)).toBe(true);
    expect(service.data<LockService>().grant?.holder).toBe(two);
  });
});
