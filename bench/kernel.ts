import process from 'node:process';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { createSimulation, secondsToMicros } from '#engine/simulation/kernel/index.ts';
import type { Fold } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { world as leaderElection } from '#worlds/leader-election/world.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { world as sharedState } from '#worlds/shared-state/world.ts';
import { world as streams } from '#worlds/streams/world.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { type MeasuredRun, measureMachines, printMachines, RAFT } from './machines.ts';

/** The benchmark workload: eight busy workers with failures and retries. */
export const BUSY_QUEUE_PARAMETERS = {
  ...getDefaultParameters(workQueue),
  workers: 8,
  arrivals: 'poisson',
  arrivalRatePerSecond: 4,
  itemSize: 'exponential',
  failureProbability: 0.1,
  retryStrategy: 'exponential',
  maxReceiveCount: 5,
  visibilityTimeoutMs: 30_000,
  linkMs: 20,
  storeLinkMs: 10,
  linkJitterMs: 10,
};

const SECONDS = 1_000;

/** What observes the run: nothing, a trace recorder, or the recorder plus all checkers and metrics. */
type Observers = 'none' | 'trace' | 'all';

const WORK_QUEUE: MeasuredRun = {
  label: 'work-queue, 8 workers',
  world: workQueue.kernel,
  parameters: BUSY_QUEUE_PARAMETERS,
  script: [],
  seconds: SECONDS,
};

/** The leader crashes at 100 s and restarts at 200 s. One job arrives per second. */
const ELECTION: MeasuredRun = {
  label: 'leader-election, leader killed',
  world: leaderElection.kernel,
  // This world reuses the work queue's producers, which read parameters that it doesn't expose.
  parameters: { ...getDefaultParameters(workQueue), ...getDefaultParameters(leaderElection) },
  script: [
    { atMicros: secondsToMicros(100), command: { do: 'crash', target: 'coordinator-1' } },
    { atMicros: secondsToMicros(200), command: { do: 'restart', target: 'coordinator-1' } },
  ],
  seconds: SECONDS,
};

/** Six consumers, of which one crashes and comes back each minute. */
const STREAMS: MeasuredRun = {
  label: 'streams, 6 consumers',
  world: streams.kernel,
  parameters: {
    // XState runs the producer's machine without its fixed parameters, so it needs the work queue's.
    ...getDefaultParameters(workQueue),
    ...getDefaultParameters(streams),
    consumers: 6,
    partitions: 6,
    arrivalRatePerSecond: 4,
  },
  script: Array.from({ length: Math.floor(SECONDS / 60) }, (_, minute) => [
    { atMicros: secondsToMicros(60 * minute + 30), command: { do: 'crash', target: 'consumer-1' } },
    { atMicros: secondsToMicros(60 * minute + 45), command: { do: 'restart', target: 'consumer-1' } },
  ]).flat(),
  seconds: SECONDS,
};

/** An hour of the highest rate and the largest batches. The backlog only grows, and commits run ahead of the work. */
const FLOODED_STREAMS: MeasuredRun = {
  ...STREAMS,
  label: 'streams, flooded for an hour',
  parameters: {
    ...STREAMS.parameters,
    arrivalRatePerSecond: 200,
    maxPollRecords: 500,
    maxPollIntervalMs: 600_000,
    commit: 'before',
  },
  seconds: 3_600,
};

/** In each run, one process crashes and comes back each minute. */
const SHARED_STATE: readonly MeasuredRun[] = (
  [
    ['likes', 'app-1', { task: 'count', counting: 'version' }],
    ['claims', 'app-1', { claiming: 'skipLocked', arrivalRatePerSecond: 0.6 }],
    ['outbox', 'relay', { task: 'upload', publishing: 'outbox', inbox: true }],
    ['flooded claims', 'app-1', { claiming: 'skipLocked', arrivalRatePerSecond: 200 }],
  ] as const
).map(([label, target, parameters]) => ({
  label: `shared state, ${label}`,
  world: sharedState.kernel,
  parameters: { ...getDefaultParameters(sharedState), apps: 3, ...parameters },
  script: STREAMS.script.map(({ atMicros, command }) => ({ atMicros, command: { ...command, target } })),
  seconds: SECONDS,
}));

function run(
  { world, parameters, script, seconds }: MeasuredRun,
  folds: readonly Fold[],
  observers: Observers,
): { seconds: number; events: number } {
  const entries: unknown[] = [];
  const simulation = createSimulation({
    world,
    parameters,
    seed: 7,
    script,
    ...(observers === 'none' ? {} : { onEntry: (entry) => entries.push(entry) }),
    ...(observers === 'all' ? { folds } : {}),
  });
  const start = performance.now();
  simulation.runUntil(secondsToMicros(seconds));
  return { seconds: (performance.now() - start) / 1_000, events: simulation.eventCount };
}

/** Compares the kernel's events per second with the bare cost of the same transitions. Best of several runs. */
function benchRun(workload: MeasuredRun, folds: readonly Fold[]): void {
  const { events } = run(workload, folds, 'all');
  const bare = measureMachines(workload);
  const best = (observers: Observers) =>
    Math.min(...Array.from({ length: 5 }, () => run(workload, folds, observers).seconds));
  const printRow = (label: string, seconds: number, goal: string) => {
    const perSecond = Math.round(events / seconds).toLocaleString('en');
    const ratio = (bare.xstate / seconds).toFixed(2);
    console.log(`  ${label.padEnd(33)} ${perSecond} events/s · ratio ${ratio}${goal}`);
  };
  console.log(
    `kernel · ${workload.label}, ${workload.seconds} simulated seconds, ${events.toLocaleString('en')} events`,
  );
  printMachines("the machines' transitions alone", bare);
  printRow('the kernel, nobody listening', best('none'), '');
  printRow('the kernel, recording', best('trace'), ' (aim ≥ 0.5)');
  printRow('and all invariants and measures', best('all'), '');
}

/** Benchmarks the worlds. Ratios are relative to XState alone performing the same transitions. */
export function benchKernel(): void {
  benchRun(WORK_QUEUE, [...workQueue.checkers, ...workQueue.metrics]);
  benchRun(ELECTION, [...leaderElection.checkers, ...leaderElection.metrics]);
  benchRun(RAFT, [...replicatedQueue.checkers, ...replicatedQueue.metrics]);
  benchRun(STREAMS, [...streams.checkers, ...streams.metrics]);
}

/** The heap's size after a full garbage collection. */
export function getHeapBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  return process.memoryUsage().heapUsed;
}

/** CPU time and retained heap for each event, with all checkers and metrics. The best of several runs. */
function measureEventCost({ world, parameters, script, seconds }: MeasuredRun, folds: readonly Fold[], rounds: number) {
  const costs = Array.from({ length: rounds }, () => {
    const simulation = createSimulation({ world, parameters, seed: 7, script, folds });
    const heapBytes = getHeapBytes();
    const start = process.cpuUsage();
    simulation.runUntil(secondsToMicros(seconds));
    const { user, system } = process.cpuUsage(start);
    const retainedBytes = getHeapBytes() - heapBytes;
    return { micros: (user + system) / simulation.eventCount, bytes: retainedBytes / simulation.eventCount };
  });
  return costs.reduce((best, cost) => (cost.micros < best.micros ? cost : best));
}

/** Compares the cost of an event in streams and shared state with that in the work queue. */
export function benchEventCost(): void {
  const base = measureEventCost(WORK_QUEUE, [...workQueue.checkers, ...workQueue.metrics], 8);
  const printRow = (label: string, { micros, bytes }: typeof base) => {
    const time = `${micros.toFixed(1)} µs (${(micros / base.micros).toFixed(2)} ×)`;
    console.log(
      `  ${label.padEnd(33)} ${time} · keeps ${bytes.toFixed(0)} bytes (${(bytes / base.bytes).toFixed(2)} ×)`,
    );
  };
  const folds = [...streams.checkers, ...streams.metrics];
  console.log('cost of an event, with all invariants and measures (aim ≤ 2 × the work queue)');
  printRow(WORK_QUEUE.label, base);
  printRow(STREAMS.label, measureEventCost(STREAMS, folds, 8));
  printRow(FLOODED_STREAMS.label, measureEventCost(FLOODED_STREAMS, folds, 1));
  for (const measured of SHARED_STATE)
    printRow(measured.label, measureEventCost(measured, [...sharedState.checkers, ...sharedState.metrics], 8));
}
