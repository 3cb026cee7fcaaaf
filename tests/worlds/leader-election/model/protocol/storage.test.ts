import { describe, expect, test } from 'vitest';
import { type JobBoard, jobBoard, type Storage, storage } from '#worlds/leader-election/model/protocol/index.ts';
import { ProcessHarness } from './processHarness.ts';

const at = (changed = {}, disk?: unknown) => new ProcessHarness(storage, 'storage', changed, disk);
const write = (bench: ProcessHarness, jobId: number, token: number, from = 'coordinator-1', revision = 0) =>
  bench.receive(from, 'write', { key: 'k', jobId, worker: 'worker-1', token, revision });

describe('fencing (Kleppmann 2016: a write with 33 after one with 34)', () => {
  test('refuses a token lower than the highest seen, and accepts an equal one', () => {
    const store = at();
    expect(write(store, 1, 34).facts('writeAccepted')).toHaveLength(1);
    expect(write(store, 2, 34).facts('writeAccepted')).toHaveLength(1);
    expect(write(store, 3, 33).facts('writeRefused')).toMatchObject([{ token: 33, highestToken: 34 }]);
    expect(store.sent('written')).toMatchObject([{ accepted: false, highestToken: 34 }]);
    expect(store.sent('assignment')).toEqual([]);
  });

  test('without fencing, accepts everything but still tracks the highest token', () => {
    const store = at({ storageChecksTokens: false });
    write(store, 1, 34);
    expect(write(store, 2, 33).facts('writeAccepted')).toHaveLength(1);
    expect(store.data<Storage>().highestToken).toBe(34);
  });

  test('persists the highest token before replying, and recovers it after a restart', () => {
    const store = write(at(), 1, 34);
    expect(store.effects().now.filter(({ kind }) => kind === 'send')).toEqual([]);
    expect(write(at({}, store.disk), 2, 33).facts('writeRefused')).toHaveLength(1);
  });

  test('accepts a stale write after a restart if the token is not persisted', () => {
    const { disk } = write(at(), 1, 34);
    expect(write(at({ storageRemembersToken: false }, disk), 2, 33).facts('writeAccepted')).toHaveLength(1);
  });

  test('with revision checks, refuses a write under an outdated grant (etcd)', () => {
    const store = at({ storageComparesRevision: true }).receive('lock-service', 'grantAnnounced', { revision: 5 });
    expect(write(store, 1, 33, 'coordinator-1', 5).facts('writeAccepted')).toHaveLength(1);
    store.receive('lock-service', 'grantAnnounced', { revision: 9 });
    // The new leader has not written yet, so the token check alone would accept this.
    expect(write(store, 2, 33, 'coordinator-1', 5).facts('writeRefused')).toHaveLength(1);
    store.receive('lock-service', 'grantAnnounced', { revision: 5 });
    expect(store.data<Storage>().grantRevision).toBe(9);
  });
});

describe('forwarding assignments', () => {
  test('resends to the worker and the broker until both have acknowledged', () => {
    const store = write(at(), 1, 33);
    expect(store.sent().map(({ to }) => to)).toEqual(['coordinator-1', 'worker-1', 'broker']);
    expect(
      store
        .timer('again')
        .sent()
        .map(({ to }) => to),
    ).toEqual(['worker-1', 'broker']);
    store.receive('broker', 'noted', { number: 1 });
    expect(
      store
        .timer('again')
        .sent()
        .map(({ to }) => to),
    ).toEqual(['worker-1']);
    expect(store.receive('worker-1', 'finished', { number: 1 }).cancels('again')).toBe(true);
    expect(store.data<Storage>().open).toEqual([]);
  });

  test('stops resending to a process that has acknowledged', () => {
    const store = write(at(), 1, 33).receive('worker-1', 'finished', { number: 1 });
    expect(
      store
        .timer('again')
        .sent()
        .map(({ to }) => to),
    ).toEqual(['broker']);
  });

  test('resends open assignments after a restart', () => {
    const again = at({}, write(at(), 1, 33).disk);
    expect(again.timerMs('again')).toBeGreaterThan(0);
    expect(again.timer('again').sent('assignment')).toMatchObject([{ to: 'worker-1', jobId: 1 }]);
  });

  test('reassigns the job of a worker that has left', () => {
    const store = at({ workers: 1 }).receive('coordinator-1', 'write', {
      key: 'k',
      jobId: 1,
      worker: 'worker-3',
      token: 33,
    });
    expect(store.timer('again').sent('assignment')).toMatchObject([{ to: 'worker-1' }]);
  });

  test('the ledger keeps only the latest writes', () => {
    const store = at();
    for (let jobId = 1; jobId <= 100; jobId++) write(store, jobId, 33);
    expect(store.data<Storage>().ledger.at(-1)).toMatchObject({ number: 100, jobId: 100 });
    expect(store.data<Storage>().ledger.length).toBeLessThanOrEqual(24);
  });
});

describe('the job board', () => {
  const board = () => new ProcessHarness(jobBoard, 'broker');
  const submit = (bench: ProcessHarness, id: number) =>
    bench.receive('producer-1', 'submit', { key: `${id}`, item: { id } });

  test('acknowledges and announces a job after the disk sync', () => {
    const bench = submit(board(), 1);
    expect(bench.effects().now.filter(({ kind }) => kind === 'send')).toEqual([]);
    expect(bench.sent('jobAdded').map(({ to }) => to)).toEqual(['coordinator-1', 'coordinator-2', 'coordinator-3']);
    expect((bench.disk as JobBoard).waiting).toEqual([1]);
  });

  test('acknowledges a repeated submission without adding a job, even if it is already assigned', () => {
    const bench = submit(submit(board(), 1), 1);
    expect(bench.sent()).toMatchObject([{ kind: 'submitted', itemId: 1 }]);
    bench.receive('storage', 'assigned', { key: 'k', number: 1, jobId: 1 });
    expect(bench.sent('noted')).toHaveLength(1);
    expect(submit(bench, 1).data<JobBoard>()).toMatchObject({ waiting: [], submitted: 1, assigned: 1 });
  });
});
