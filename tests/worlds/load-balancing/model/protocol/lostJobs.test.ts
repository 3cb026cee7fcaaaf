import { describe, expect, test } from 'vitest';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { AdmitQuestion } from '#worlds/load-balancing/model/protocol/rules.ts';
import { world } from '#worlds/load-balancing/world.ts';
import { DistributionRun, set, uploads } from '../../../../support/distribution.ts';

/** A job that is uploaded at t is dispatched at t, reaches its worker at t + 100, and ends at t + 1,100. */
const MANUAL = { arrivalRatePerSecond: 0, workers: 1, linkMs: 100, submitLinkMs: 0, processingMs: 1_000 };
const LIMIT = { openJobsLimit: 1 };
const TIMEOUT_MS = 5_000;

type Script = readonly ScenarioEntry[];

const at = (atMs: number, verb: string, target = 'worker-1'): ScenarioEntry => ({ atMs, do: verb, target });

const cut = (atMs: number, from: string, to: string): Script => [
  { atMs, do: 'cut', from, to, bothWays: false },
  { atMs: 3_000, do: 'mend', from, to },
];

/** Uploads a job at 100 ms. */
const play = (parameters: object, script: Script) =>
  new DistributionRun(
    { ...MANUAL, ...parameters },
    [...uploads(1, 100), ...script].toSorted((a, b) => a.atMs - b.atMs),
  ).runUntil(60_000);

describe.each([
  ['load shedding', LIMIT],
  ['backpressure', { ...LIMIT, whenFull: 'wait' }],
  ['a shared queue', { dispatchPolicy: 'sharedQueue' }],
  ['a node’s CPUs', { nodeCpus: 1 }],
])('with %s', (_, limit) => {
  test.each<[string, Script, number]>([
    ['its worker crashes and restarts', [at(500, 'crash'), at(2_000, 'restart')], 2_000],
    ['it reaches a crashed worker', [at(50, 'crash'), at(2_000, 'restart')], 2_000],
    ['it is in the mailbox of a crashing worker', [at(50, 'pause'), at(500, 'crash'), at(2_000, 'restart')], 2_000],
    ['its worker crashes while draining', [at(300, 'terminate'), at(500, 'crash'), at(2_000, 'restart')], 2_000],
    ['its link is cut', cut(50, 'dispatcher', 'worker-1'), 100 + TIMEOUT_MS],
    ['its link is cut in flight', cut(150, 'dispatcher', 'worker-1'), 200 + TIMEOUT_MS],
    ['its reply’s link is cut', cut(500, 'worker-1', 'dispatcher'), 1_200 + TIMEOUT_MS],
    ['its reply is dropped', [{ atMs: 500, do: 'drop', kind: 'finished' }], 1_200 + TIMEOUT_MS],
    [
      'its worker restarts behind a cut link',
      [...cut(400, 'worker-1', 'dispatcher'), at(500, 'crash'), at(500, 'restart')],
      500 + TIMEOUT_MS,
    ],
    [
      'it is lost while the load balancer is paused',
      [at(300, 'pause', 'dispatcher'), at(500, 'crash'), at(600, 'restart'), at(9_000, 'resume', 'dispatcher')],
      9_000,
    ],
  ])('a job frees its slot if %s', (_, faults, freedAtMs) => {
    const run = play(limit, [...faults, ...uploads(1, 20_000)]);
    expect(run.times('workFinished').at(-1)).toBe(21_100);
    expect(run.times('slotFreed')).toEqual([freedAtMs]);
    expect(run.dispatcher.unfinished).toEqual([0]);
  });

  test.each<[string, Script]>([
    ['a paused worker', [at(500, 'pause'), at(30_000, 'resume')]],
    ['a paused worker’s mailbox', [at(50, 'pause'), at(30_000, 'resume')]],
    ['a slow, unhealthy worker', [{ ...at(50, 'slow'), factor: 30 }, set(60, 'healthCheckMs', 1_000)]],
    ['a slow link', [{ atMs: 50, do: 'delay', kind: 'job', byMs: 30_000 }, at(500, 'crash'), at(600, 'restart')]],
    ['a delayed reply', [{ atMs: 50, do: 'delay', kind: 'finished', byMs: 30_000 }, at(2_000, 'crash')]],
  ])('a job keeps its slot behind %s', (_, faults) => {
    const run = play(limit, [...faults, set(10_000, 'processingMs', 900)]);
    expect(run.facts('notified')).toEqual([]);
    expect(run.dispatcher.open.size).toBe(0);
  });
});

test('the timeout admits a job that was held back', () => {
  const run = play({ ...LIMIT, whenFull: 'wait', workers: 2 }, [at(500, 'crash'), ...uploads(1, 600)]);
  expect(run.times('jobDispatched')).toEqual([100, 500 + TIMEOUT_MS]);
});

test('a shared queue sends no further job to a worker that stays down', () => {
  const run = play({ dispatchPolicy: 'sharedQueue' }, [at(500, 'crash'), ...uploads(1, 600)]);
  expect(run.times('jobDispatched')).toEqual([100]);
});

test('removing a crashed worker frees its slots', () => {
  const script = [...uploads(1, 100), at(500, 'crash', 'worker-2'), set(900, 'workers', 1)];
  expect(play({ openJobsLimit: 2, workers: 2 }, script).times('slotFreed')).toEqual([900]);
});

test('a stolen job frees its slot if it is lost with the thief', () => {
  const parameters = { openJobsLimit: 3, workers: 2, dispatchPolicy: 'workStealing' };
  const run = play(parameters, [
    { ...at(50, 'slow'), factor: 20 },
    { atMs: 50, do: 'drop', kind: 'moved' },
    ...uploads(2, 100),
    at(2_000, 'crash', 'worker-2'),
  ]);
  expect(run.facts('jobStolen')).toHaveLength(1);
  expect(run.times('slotFreed')).toEqual([2_000 + TIMEOUT_MS]);
  expect(run.dispatcher.unfinished).toEqual([0, 0]);
});

test.each([
  [1_000, 100 + TIMEOUT_MS],
  [17_000, 17_000],
])('a limit that is set at %i ms counts an earlier loss until %i ms', (atMs, freedAtMs) => {
  expect(play({}, [at(500, 'crash'), set(atMs, 'openJobsLimit', 1)]).times('slotFreed')).toEqual([freedAtMs]);
});

test('without a limit, a loss adds nothing to the trace', () => {
  expect(play({}, [at(500, 'crash'), at(2_000, 'restart')]).facts('notified')).toEqual([]);
});

test('a learner’s admission rule stops seeing lost jobs', () => {
  const waiting: number[] = [];
  const script = [...uploads(2, 100), at(500, 'crash'), ...uploads(1, 600), ...uploads(1, 20_000)];
  createSimulation({
    world: world.kernel,
    parameters: { ...Object.fromEntries(world.parameters.map((one) => [one.name, one.default])), ...MANUAL },
    seed: 1,
    script: script.map(({ atMs, ...command }) => ({ atMicros: atMs * 1_000, command })),
    decider: {
      rule: 'admit',
      decide(question) {
        waiting.push((question as AdmitQuestion).queue.waiting);
        return true;
      },
    },
  }).runUntil(21_000_000);
  expect(waiting).toEqual([0, 0, 1, 0]);
});
