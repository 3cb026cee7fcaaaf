import { describe, expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { WorldRun } from '../support/worldRun.ts';

const RESTART_MS = 4_100;
const FIRST_MANUAL_ID = 9_001;

function getCreatedJobs(run: WorldRun): { id: number; atMs: number }[] {
  return run.entries.flatMap(({ kind, data, atMicros }) => {
    const operation = data.operation as { op: string; jobId: number } | undefined;
    if (kind === 'itemCreated') return [{ id: data.itemId as number, atMs: atMicros / 1_000 }];
    return kind === 'operationInvoked' && operation?.op === 'submit'
      ? [{ id: operation.jobId, atMs: atMicros / 1_000 }]
      : [];
  });
}

describe.each([
  { world: 'work-queue', target: 'producer-1', parameters: {} },
  { world: 'distribution', target: 'clients', parameters: {} },
  { world: 'leader-election', target: 'producer-1', parameters: {} },
  { world: 'replicated-queue', target: 'client-1', parameters: { workload: 'jobs' } },
  { world: 'streams', target: 'producer', parameters: {} },
  { world: 'shared-state', target: 'producer', parameters: { task: 'upload', arrivalRatePerSecond: 1 } },
])('$target in $world', ({ world, target, parameters }) => {
  it.each([
    { fault: 'a crash', verbs: ['crash'] },
    { fault: 'a wiped disk', verbs: ['crash', 'wipeDisk'] },
    { fault: 'a wiped disk and a second crash', verbs: ['crash', 'wipeDisk', 'restart', 'crash'] },
  ])('reuses no job id after $fault', ({ verbs }) => {
    const script: ScenarioEntry[] = [
      { atMs: 2_000, do: 'submit' },
      ...verbs.map((verb) => ({ atMs: 4_000, do: verb, target })),
      { atMs: RESTART_MS, do: 'restart', target },
      { atMs: 6_000, do: 'submit' },
    ];
    const run = new WorldRun(getWorld(world)!, { ...parameters, itemCount: 0 }, script).runUntil(8_000);
    const jobs = getCreatedJobs(run);
    const ids = jobs.map(({ id }) => id);
    expect(run.facts('commandMissed')).toEqual([]);
    expect(jobs.some(({ id, atMs }) => id < FIRST_MANUAL_ID && atMs > RESTART_MS)).toBe(true);
    expect(ids.filter((id) => id >= FIRST_MANUAL_ID)).toEqual([FIRST_MANUAL_ID, FIRST_MANUAL_ID + 1]);
    expect(ids).toEqual([...new Set(ids)]);
  });
});

describe.each([
  { change: 'grows', counts: [1, 3] },
  { change: 'shrinks', counts: [3, 1] },
  { change: 'shrinks and grows', counts: [2, 1, 2] },
  { change: 'grows twice from none', counts: [0, 2, 0, 3] },
])('if the number of Raft clients $change', ({ counts: [clients, ...later] }) => {
  const script = later.flatMap((value, index): ScenarioEntry[] => [
    { atMs: 1_000 * (index + 1), do: 'set', parameter: 'clients', value },
    { atMs: 1_000 * (index + 1) + 500, do: 'submit' },
  ]);
  const createRun = () =>
    new WorldRun(getWorld('replicated-queue')!, { workload: 'jobs', clients }, script).runUntil(4_000);

  it('no job id is reused', () => {
    const ids = getCreatedJobs(createRun()).map(({ id }) => id);
    expect(ids.length).toBeGreaterThan(20);
    expect(ids).toEqual([...new Set(ids)]);
  });

  it('no client reuses a request number', () => {
    const requests = createRun()
      .facts('operationInvoked')
      .map(({ address, number }) => `${address} ${number}`);
    expect(requests).toEqual([...new Set(requests)]);
  });
});

it.each(['client-1', 'worker-1'])('Raft’s %s reuses no request number after a wiped disk', (target) => {
  const script = ['crash', 'wipeDisk', 'restart'].map((verb) => ({ atMs: 1_000, do: verb, target }));
  const run = new WorldRun(getWorld('replicated-queue')!, { workload: 'jobs', workers: 1 }, script).runUntil(2_000);
  const requests = run.facts('operationInvoked').filter(({ address }) => address === target);
  const numbers = requests.map(({ number }) => number);
  expect(requests.at(-1)!.atMs).toBeGreaterThan(1_000);
  expect(numbers).toEqual([...new Set(numbers)]);
});

it.each([
  { staticMembers: false, isNew: true },
  { staticMembers: true, isNew: false },
])('after a wiped disk, a consumer is a new member unless it is static: %o', ({ staticMembers, isNew }) => {
  const script = ['crash', 'wipeDisk', 'restart'].map((verb) => ({ atMs: 4_000, do: verb, target: 'consumer-1' }));
  const run = new WorldRun(getWorld('streams')!, { staticMembers }, script).runUntil(5_000);
  expect(run.times('memberJoined', { consumer: 'consumer-1', isNew: true })).toHaveLength(isNew ? 2 : 1);
});

it('restarted clients upload only the remaining jobs', () => {
  const script = [
    { atMs: 2_200, do: 'crash', target: 'clients' },
    { atMs: 2_300, do: 'restart', target: 'clients' },
  ];
  const run = new WorldRun(getWorld('distribution')!, { itemCount: 5, arrivalRatePerSecond: 1 }, script);
  expect(getCreatedJobs(run.runUntil(20_000)).map(({ id }) => id)).toEqual([1, 2, 3, 4, 5]);
});
