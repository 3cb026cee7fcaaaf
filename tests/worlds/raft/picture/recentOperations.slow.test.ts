import { describe, expect, it } from 'vitest';
import { MAX_RECENT_OPERATIONS } from '#worlds/raft/model/metrics/operations.ts';
import { RaftRun } from '../support/raftRun.ts';

const LEADS = [20, { do: 'elect', target: 'server-1' }] as const;

/** Each client's operations, derived directly from the trace: client, number, outcome. */
function getOperationsFromTrace(run: RaftRun): string[] {
  const ends = new Map<string, string>();
  for (const { kind, address, data } of run.entries) {
    const key = `${address} ${String(data.number)}`;
    if (!address.startsWith('client')) continue;
    if (kind === 'operationInvoked') ends.set(key, 'open');
    if (kind === 'operationReturned') ends.set(key, data.status as string);
    if (kind === 'operationUnknown') ends.set(key, 'unknown');
  }
  return [...ends].map(([key, end]) => `${key} ${end}`);
}

const seen = (run: RaftRun) =>
  run.operations.map(({ client, number, end }) => `${client} ${number} ${end?.kind ?? 'open'}`);

describe('recent client operations', () => {
  it('match the trace, with their outcomes, in invocation order', () => {
    const run = new RaftRun({ clients: 3, workload: 'readsAndWrites', delivery: 'atMostOnce' }, [
      LEADS,
      [500, { do: 'crash', target: 'leader' }],
    ]).runUntil(1_400);
    expect(seen(run)).toEqual(getOperationsFromTrace(run));
    expect(new Set(run.operations.map(({ end }) => end?.kind))).toContain('unknown');
  });

  it('include every retry before the end, and none after', () => {
    const run = new RaftRun({ clients: 2 }, [LEADS, [500, { do: 'crash', target: 'leader' }]]).runUntil(1_400);
    const retried = run.facts('operationRetried').filter(({ address }) => address.startsWith('client'));
    expect(retried.length).toBeGreaterThan(0);
    expect(run.operations.flatMap(({ retries }) => retries)).toHaveLength(retried.length);
    for (const { retries, invokedMicros, end } of run.operations) {
      for (const { atMicros } of retries) {
        expect(atMicros).toBeGreaterThan(invokedMicros);
        expect(atMicros).toBeLessThanOrEqual(end?.atMicros ?? run.nowMicros);
      }
    }
  });

  it('end as unknown when their client crashes', () => {
    const run = new RaftRun({ clients: 1, linkMs: 50 }, [LEADS, [700, { do: 'crash', target: 'client-1' }]]).runUntil(
      699,
    );
    const open = run.operations.filter(({ end }) => end === undefined);
    expect(open.length).toBeGreaterThan(0);
    run.runUntil(800);
    for (const { serial } of open) {
      expect(run.operations.find((one) => one.serial === serial)?.end).toMatchObject({
        kind: 'unknown',
        atMicros: 700_000,
      });
    }
  });

  it('exclude workers, and are capped at 200', () => {
    const run = new RaftRun({ clients: 5, operationIntervalMs: 20, operationsOpenMost: 4, workers: 2 }, [
      LEADS,
    ]).runUntil(2_500);
    const calls = run.facts('operationInvoked').filter(({ address }) => address.startsWith('client'));
    expect(calls.length).toBeGreaterThan(MAX_RECENT_OPERATIONS);
    expect(run.operations.map(({ client, number }) => [client, number])).toEqual(
      calls.slice(-MAX_RECENT_OPERATIONS).map(({ address, data }) => [address, data.number]),
    );
  });
});
