import process from 'node:process';
import { createWorkerHandler } from '../src/analysis/worker.ts';
import { History } from '../src/playback/history.ts';
import { createSimulation, secondsToMicros } from '../src/simulation/kernel/index.ts';
import { draw } from '../src/simulation/kernel/random.ts';
import type { Fold, Parameters, ScriptEntry } from '../src/simulation/kernel/types.ts';
import { getDefaultParameters } from '../src/simulation/scenarios/parameters.ts';
import { catalogue } from '../src/worlds/released.ts';

/*
 * One of the two sides of `goals.mjs`: measures what it is asked for, in processor time, so that a busy machine does not
 * falsify it.
 */

const worldOf = (id: string) => catalogue.worlds.find((world) => world.id === id)!;
const replicatedQueue = worldOf('replicated-queue');
const distribution = worldOf('distribution');

/** Milliseconds of the processor that something takes. */
function costOf(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

const LONG_SECONDS = 600;
const KILL_EVERY_MS = 2_000;
const WRITES = { ...getDefaultParameters(replicatedQueue), operationIntervalMs: 200 };

/** Every 2 s the leader is killed, and a second later it is back. */
function killings(seconds: number): readonly ScriptEntry[] {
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

/** Five Raft servers, recorded so that every moment is at hand: microseconds for each event. */
function recorded(): number {
  history = new History({
    world: replicatedQueue.kernel,
    parameters: WRITES,
    seed: 7,
    script: killings(LONG_SECONDS),
    folds: replicatedQueue.watchers.filter(({ id }) => id !== 'linearizable'),
    now: () => performance.now(),
  });
  const spentMs = costOf(() => history!.advanceTo(secondsToMicros(LONG_SECONDS)));
  return (spentMs * 1_000) / history.frontier.eventCount;
}

const LOOKS = 400;

/** How long a look at any moment of that recording takes: the 95th percentile, in milliseconds. */
function looks(): number {
  if (history === undefined) recorded();
  const { frontierMicros } = history!;
  const times = Array.from({ length: LOOKS }, (_, k) =>
    costOf(() => history!.at(Math.floor(draw(1, 'look', k) * frontierMicros))),
  );
  return times.sort((a, b) => a - b)[Math.floor(0.95 * LOOKS)]!;
}

/** Fifty turns make a thousand. */
const SEEDS = 20;
let lastSeed = 0;

/** Runs of `kill-the-leader` over 30 s, all promises watched: milliseconds for each. */
function seeds(): number {
  const scenario = catalogue.presets.find(({ preset }) => preset === 'kill-the-leader')!;
  const long = { ...scenario, untilMs: 30_000, parameters: { ...scenario.parameters, operationIntervalMs: 200 } };
  const hear = createWorkerHandler(worldOf, (answer) => {
    if (answer.kind === 'failed') throw new Error(answer.because);
  });
  hear({ kind: 'open', scenario: long, hash: false, verdictsOnly: true });
  const spentMs = costOf(() => {
    for (let job = 0; job < SEEDS; job++) hear({ kind: 'job', job: { index: 0, seed: ++lastSeed, vary: {} } });
  });
  return spentMs / SEEDS;
}

const GROWN_EVENTS = 60_000;
const GROWN_ROUNDS = 3;

/** Milliseconds for each event, the least of some rounds. */
function costOfEvent(world: typeof replicatedQueue, parameters: Parameters, folds: readonly Fold[]): number {
  const costs = Array.from({ length: GROWN_ROUNDS }, () => {
    const run = createSimulation({ world: world.kernel, parameters, seed: 7, script: [], folds });
    const spentMs = costOf(() => {
      while (run.eventCount < GROWN_EVENTS && run.step());
    });
    return spentMs / run.eventCount;
  });
  return Math.min(...costs);
}

const LOAD = 0.8;

/** An event with 100 workers beside one with 4, under the policy where it grows most. */
function workers(): number {
  const folds = [...distribution.watchers, ...distribution.measures];
  const cost = (dispatchPolicy: string, count: number) => {
    const load = { workers: count, arrivalRatePerSecond: LOAD * count, arrivals: 'poisson', itemSize: 'exponential' };
    return costOfEvent(
      distribution,
      { ...getDefaultParameters(distribution), ...load, dispatchPolicy, linkMs: 20 },
      folds,
    );
  };
  const policies = ['sharedQueue', 'random', 'roundRobin', 'leastBusy', 'twoChoices', 'workStealing'];
  return Math.max(...policies.map((policy) => cost(policy, 100) / cost(policy, 4)));
}

/** An event with 101 servers beside one with 5. */
function servers(): number {
  const folds = [...replicatedQueue.watchers, ...replicatedQueue.measures];
  const cost = (count: number) => costOfEvent(replicatedQueue, { ...WRITES, servers: count }, folds);
  return cost(101) / cost(5);
}

const figures = { recorded, looks, seeds, workers, servers };
export type FigureName = keyof typeof figures;

process.on('message', (name: FigureName) => {
  // If no run exists during a full garbage collection, V8 discards the kernel's compiled code. That happens neither in a page nor in
  // a sweep. So `history` keeps the last recording, and no collection is forced between seeds.
  if (name !== 'seeds') globalThis.gc?.();
  process.send!(figures[name]());
});
