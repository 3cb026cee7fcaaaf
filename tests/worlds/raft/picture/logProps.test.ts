import { describe, expect, it } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { getLogsProps } from '#worlds/raft/picture/logProps.ts';
import { getPreset, runTo } from '../../../engine/scene/support.ts';

const base = getPreset('sandbox-raft');
const ELECT = { atMs: 20, do: 'elect', target: 'server-1' };

/** Returns a function that advances the run, and reads a server's row. */
function start(scenario: Scenario, isBetOpen = false) {
  const { run } = runTo(scenario, 0);
  const fold = <State>(id: string) => run.foldState(id) as State;
  return (atMs: number, server = 1) => {
    run.runUntil(msToMicros(atMs));
    return getLogsProps({ view: run.view as RaftView, fold, isBetOpen }).sides[0]![server - 1]!;
  };
}

describe('a crashed server', () => {
  const crash = { atMs: 600, do: 'crash', target: 'server-1' };

  it('keeps the commit index that it had, whatever the others commit later', () => {
    const getRow = start({ ...base, script: [ELECT, crash] });
    const { commitIndex } = getRow(599.999);
    expect(commitIndex).toBeGreaterThan(0);
    expect(getRow(1_500)).toMatchObject({ isDead: true, commitIndex });
  });

  it('knows of no commit if it crashes again right after a restart', () => {
    const script = [ELECT, crash, { ...crash, atMs: 650, do: 'restart' }, { ...crash, atMs: 651 }];
    expect(start({ ...base, script })(700)).toMatchObject({ isDead: true, commitIndex: 0 });
  });
});

describe('a repeated request', () => {
  /** Client 1 gets no reply to job 1, and sleeps while client 2 submits other jobs. */
  function getLastEntry(otherJobs: number, parameters: Scenario['parameters'], isBetOpen = false) {
    const submit = (atMs: number, client: string, item: number) => ({ atMs, do: 'submit', client, item });
    const link = { from: 'server-1', to: 'client-1' };
    const script = [
      ELECT,
      submit(100, 'client-1', 99),
      submit(600, 'client-1', 1),
      { atMs: 620, do: 'cut', ...link },
      { atMs: 621, do: 'pause', target: 'client-1' },
      ...Array.from({ length: otherJobs }, (_, i) => submit(700 + 20 * i, 'client-2', 2 + i)),
      { atMs: 4_000, do: 'mend', ...link },
      { atMs: 4_001, do: 'resume', target: 'client-1' },
    ];
    const scenario = {
      ...base,
      script,
      parameters: { ...base.parameters, workload: 'nothing', clients: 2, ...parameters },
    };
    const { entries, lastIndex } = start(scenario, isBetOpen)(4_500);
    expect(lastIndex).toBeGreaterThan(otherJobs);
    return entries.at(-1)!;
  }

  it.each([
    ['right after its first entry', 0, {}],
    ['50 entries later', 50, {}],
    ['after a snapshot has replaced its first entry', 50, { snapshotEveryEntries: 20 }],
  ])('reads “retry” %s', (_, otherJobs, parameters) => {
    expect(getLastEntry(otherJobs, parameters)).toMatchObject({
      label: 'retry',
      meaning: 'same request, applied once',
    });
  });

  it('reads “retry” while its first entry is uncommitted', () => {
    const crashes = [3, 4, 5].map((number) => ({ atMs: 600, do: 'crash', target: `server-${number}` }));
    const labels = start({ ...base, script: [ELECT, ...crashes] })(2_000).entries.map(({ label }) => label);
    const jobs = labels.filter((label) => label.startsWith('job'));
    expect(labels).toContain('retry');
    expect(jobs).toEqual([...new Set(jobs)]);
  });

  it('keeps its label without a session', () => {
    expect(getLastEntry(0, { delivery: 'atLeastOnce' }).label).toBe('job 1');
  });

  it('doesn’t tell an open bet how many times it is applied', () => {
    expect(getLastEntry(0, {}, true).meaning).toBe('same request');
  });
});

it('calls only an elected leader’s first entry a no-op', () => {
  const labels = start(getPreset('who-can-win'))(400, 4).entries.map(({ label }) => label);
  expect(labels).toEqual(['term 1', 'term 1', 'term 3', 'no-op']);
});

it.each([
  ['single', ['S1–3 (S4)', 'S1–4']],
  ['joint', ['S1–3 (S4)', 'S1–3→S1–4', 'S1–4']],
])('a %s membership change names its members', (membershipMode, labels) => {
  const joins = getPreset('server-joins');
  const { entries } = start({ ...joins, parameters: { ...joins.parameters, membershipMode } })(890, 4);
  expect(entries.slice(2).map(({ label }) => label)).toEqual(labels);
});
