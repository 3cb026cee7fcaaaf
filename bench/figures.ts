import process from 'node:process';
import { createSimulation, secondsToMicros } from '#engine/simulation/kernel/index.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import type { Fold, Parameters, ScriptEntry } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { createWorkerHandler } from '#runs/analysis/worker.ts';
import { History } from '#runs/playback/history.ts';
import { catalogue } from '#worlds/registry/library.ts';

/*
 * Each side of `goals.mjs`. Measures on request, in CPU time, so that machine load doesn't skew the
 * results.
 */

const findWorld = (id: string) => catalogue.worlds.find((world) => world.id === id)!;
const replicatedQueue = findWorld('replicated-queue');
const distribution = findWorld('distribution');

function measureCpuMs(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

const RECORDING_SECONDS = 600;
const KILL_EVERY_MS = 2_000;
const FREQUENT_WRITE_PARAMETERS = { ...getDefaultParameters(replicatedQueue), operationIntervalMs: 200 };

/** Kills the leader every 2 s and restarts it a second later. */
function createLeaderKills(seconds: number): readonly ScriptEntry[] {
  const entries: ScriptEntry[] = [];
  for (let atMs = KILL_EVERY_MS; atMs < seconds * 1_000; atMs += KILL_EVERY_MS) {
    entries.push({ atMicros: atMs * 1_000, command: { do: 'crash', target: 'leader' } });
    for (let n = 1; n <= 5; n++) {
      const atMicros = (atMs + KILL_EVERY_MS / 2) * 1_000;
      entries.push({ atMicros, command: { do: 'restart', target: `server-${n}` } });
    }
  }
  return entries;
}

let history: History | undefined;

/** Records a run of five Raft servers with keyframes. Returns microseconds per event. */
function measureRecording(): number {
  history = new History({
    world: replicatedQueue.kernel,
    parameters: FREQUENT_WRITE_PARAMETERS,
    seed: 7,
    script: createLeaderKills(RECORDING_SECONDS),
    folds: replicatedQueue.checkers.filter(({ id }) => id !== 'linearizable'),
    now: () => performance.now(),
  });
  const spentMs = measureCpuMs(() => history!.advanceTo(secondsToMicros(RECORDING_SECONDS)));
  return (spentMs * 1_000) / history.frontier.eventCount;
}

const SEEK_COUNT = 400;

/** Seeks to random times in that recording. Returns the 95th percentile in milliseconds. */
function measureSeeks(): number {
  if (history === undefined) measureRecording();
  const { frontierMicros } = history!;
  const times = Array.from({ length: SEEK_COUNT }, (_, k) =>
    measureCpuMs(() => history!.at(Math.floor(draw(1, 'look', k) * frontierMicros))),
  );
  return times.sort((a, b) => a - b)[Math.floor(0.95 * SEEK_COUNT)]!;
}

/** Seeds per measurement. Fifty measurements cover a thousand seeds. */
const SEEDS = 20;
let lastSeed = 0;

/** Runs `kill-the-leader` for 30 s with all invariants checked. Returns milliseconds per seed. */
function measureSeeds(): number {
  const scenario = catalogue.presets.find(({ preset }) => preset === 'kill-the-leader')!;
  const long = { ...scenario, untilMs: 30_000, parameters: { ...scenario.parameters, operationIntervalMs: 200 } };
  const handle = createWorkerHandler(findWorld, (answer) => {
    if (answer.kind === 'failed') throw new Error(answer.because);
  });
  handle({ kind: 'open', scenario: long, hash: false, verdictsOnly: true });
  const spentMs = measureCpuMs(() => {
    for (let job = 0; job < SEEDS; job++) handle({ kind: 'job', job: { index: 0, seed: ++lastSeed, vary: {} } });
  });
  return spentMs / SEEDS;
}

const SCALING_EVENTS = 60_000;
const SCALING_ROUNDS = 3;

/** Milliseconds per event, the minimum over several rounds. */
function measureEventMs(world: typeof replicatedQueue, parameters: Parameters, folds: readonly Fold[]): number {
  const costs = Array.from({ length: SCALING_ROUNDS }, () => {
    const run = createSimulation({ world: world.kernel, parameters, seed: 7, script: [], folds });
    const spentMs = measureCpuMs(() => {
      while (run.eventCount < SCALING_EVENTS && run.step());
    });
    return spentMs / run.eventCount;
  });
  return Math.min(...costs);
}

const LOAD = 0.8;

/** Cost of an event with 100 workers relative to 4, for the dispatch policy that scales worst. */
function measureWorkerScaling(): number {
  const folds = [...distribution.checkers, ...distribution.metrics];
  const cost = (dispatchPolicy: string, count: number) => {
    const load = { workers: count, arrivalRatePerSecond: LOAD * count, arrivals: 'poisson', itemSize: 'exponential' };
    return measureEventMs(
      distribution,
      { ...getDefaultParameters(distribution), ...load, dispatchPolicy, linkMs: 20 },
      folds,
    );
  };
  const policies = ['sharedQueue', 'random', 'roundRobin', 'leastBusy', 'twoChoices', 'workStealing'];
  return Math.max(...policies.map((policy) => cost(policy, 100) / cost(policy, 4)));
}

/** Cost of an event with 101 servers relative to 5. */
function measureServerScaling(): number {
  const folds = [...replicatedQueue.checkers, ...replicatedQueue.metrics];
  const cost = (count: number) =>
    measureEventMs(replicatedQueue, { ...FREQUENT_WRITE_PARAMETERS, servers: count }, folds);
  return cost(101) / cost(5);
}

const benchmarks = {
  recorded: measureRecording,
  looks: measureSeeks,
  seeds: measureSeeds,
  workers: measureWorkerScaling,
  servers: measureServerScaling,
};
export type FigureName = keyof typeof benchmarks;

process.on('message', (name: FigureName) => {
  // If no run exists during a full garbage collection, V8 discards the kernel's compiled code. That happens neither in a page nor in
  // a sweep. So `history` keeps the last recording, and no collection is forced between seeds.
  if (name !== 'seeds') globalThis.gc?.();
  process.send!(benchmarks[name]());
});
