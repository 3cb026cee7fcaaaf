import { availableParallelism } from 'node:os';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import type { Parameters } from '#engine/simulation/kernel/index.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getElectionTimeLimitMs } from '#worlds/leader-election/model/invariants/timeLimit.ts';
import type { Params as ElectionParams } from '#worlds/leader-election/model/parameters.ts';
import { library } from '#worlds/registry/library.ts';
import { findUnmetExpectations } from '../support/checkedRun.ts';
import {
  acceptsStaleWrite,
  countGrantsInLockDelay,
  countWatchesFired,
  ELECTION_VARIANTS,
  getLossyParameters,
  hasTwoLeaders,
  leadsInTime,
  measureStepDown,
  measureTakeover,
} from './elections.ts';
import { LOAD_BALANCING_CASES, type LoadBalancingCase, timesInSystem } from './loadBalancing.ts';
import { type OccStrategy, runOcc } from './occ.ts';
import { dropWarmUp, getMarkovParameters, runQueue } from './queueModels.ts';
import {
  FIGURE_16_MEDIANS,
  leadsInTimeUnderLoss,
  splitsFirstVote,
  splitVoteProbability,
  timeWithoutLeaderMs,
} from './raftElections.ts';
import { mean, quantile, standardError } from './statistics.ts';

/**
 * `npm run paper`: checks the published numbers at full length, running seeds in parallel. Prints a Markdown table with
 * each estimate, its 95 % confidence interval, the published value and the tolerance. Exits with 1 if any is out of
 * tolerance.
 */

type Statistic =
  | 'kept'
  | 'withoutLeader'
  | 'split'
  | 'time'
  | 'wait'
  | 'p99'
  | 'dropped'
  | 'throughput'
  | 'attempts'
  | 'deadLettered'
  | 'calls';

type Model =
  | {
      readonly kind: 'queue';
      readonly rho: number;
      readonly servers: number;
      readonly jobs: number;
      readonly capacity?: number;
    }
  | { readonly kind: 'attempts'; readonly jobs: number }
  | { readonly kind: 'sharedWork'; readonly row: LoadBalancingCase; readonly jobs: number }
  | { readonly kind: 'occ'; readonly strategy: OccStrategy }
  | { readonly kind: 'election'; readonly rule: string }
  | { readonly kind: 'scenario'; readonly preset: string }
  | { readonly kind: 'withoutLeader'; readonly minMs: number; readonly maxMs: number }
  | { readonly kind: 'split'; readonly servers: number; readonly failed: number; readonly latencyShare: number };

/** A published number. `take` names the statistic, and `tolerance` is relative. */
type Row = { readonly name: string; readonly take: Statistic; readonly expected: number; readonly tolerance: number };

/** A model, its number of seeds, and the published numbers to compare it with. */
type Study = {
  readonly model: Model;
  readonly seeds: number;
  readonly rows: readonly Row[];
  /** How the seeds' values are aggregated. Defaults to the mean. */
  readonly summary?: 'median';
};

function occ(strategy: OccStrategy, label: string, expected: number): Study {
  const name = `100 clients, one row: calls, ${label}`;
  return { model: { kind: 'occ', strategy }, seeds: 100, rows: [{ name, take: 'calls', expected, tolerance: 0.05 }] };
}

/** The dispatcher's load balancing policies. */
const POLICIES: readonly Study[] = LOAD_BALANCING_CASES.map((row) => ({
  model: { kind: 'sharedWork', row, jobs: 60_000 },
  seeds: 8,
  rows: [
    {
      name: `Load balancing, ${row.workers} workers, ρ = ${row.rho}, ${row.label}: mean time in system`,
      take: 'time',
      expected: row.expected,
      tolerance: row.tolerance,
    },
  ],
}));

/** Figure 16 of the Raft paper: the timeout ranges whose median must match. */
const FIGURE_16: readonly Study[] = FIGURE_16_MEDIANS.filter((row) => row.onlyOrder !== true).map(
  ({ minMs, maxMs, medianMs }) => ({
    model: { kind: 'withoutLeader', minMs, maxMs },
    seeds: 1_000,
    summary: 'median',
    rows: [
      {
        name: `Raft, timeouts ${minMs}–${maxMs} ms: median time without a leader (ms)`,
        take: 'withoutLeader',
        expected: medianMs,
        tolerance: 0.05,
      },
    ],
  }),
);

/** Split votes with equal latency on every link (Ongaro 2014, 9.1). */
const SPLIT_VOTES: readonly Study[] = (
  [
    [5, 0, 0.2],
    [5, 1, 0.1],
    [5, 1, 0.2],
    [3, 1, 0.1],
    [9, 2, 0.2],
  ] as const
).map(([servers, failed, latencyShare]) => ({
  model: { kind: 'split', servers, failed, latencyShare },
  seeds: 10_000,
  rows: [
    {
      name: `Raft, ${servers} servers, ${failed} down, latency ${latencyShare} of the range: split first votes`,
      take: 'split',
      expected: Number(splitVoteProbability(servers, failed, latencyShare).toFixed(4)),
      tolerance: 0.1,
    },
  ],
}));

const isWithin = (value: number, min: number, max: number) => value >= min && value <= max;

/** Properties of elections that must hold for every seed. */
const ELECTION_RULES: { readonly [rule: string]: (seed: number) => boolean } = {
  'Kubernetes, takeover 15 to 23.8 s after the last renewal': (seed: number) =>
    isWithin(measureTakeover(seed).sinceRenewal, 15, 23.8),
  'Kubernetes, takeover 13 to 23.8 s after the crash': (seed: number) =>
    isWithin(measureTakeover(seed).sinceCrash, 13, 23.8),
  'Kubernetes, the old leader has stopped by 12 s': (seed: number) => isWithin(measureStepDown(seed), 10, 12),
  'Kubernetes, rates below lease / deadline: never two leaders': (seed: number) => !hasTwoLeaders(seed, 1, 1.499),
  'ZooKeeper, nine in line: one watch fires': (seed: number) => countWatchesFired(9, true, seed) === 1,
  'ZooKeeper, nine in line, naive: eight watches fire': (seed: number) => countWatchesFired(9, false, seed) === 8,
  'Consul: no acquisition in the lock delay': (seed: number) => countGrantsInLockDelay(seed).grants === 0,
  'Fencing on: no write is accepted after a newer leader’s': (seed: number) => !acceptsStaleWrite(seed, true),
  'Raft, 2 % of messages lost: a new leader in time': (seed: number) => leadsInTimeUnderLoss(0.02, seed),
  'Raft, 10 % of messages lost: a new leader in time': (seed: number) => leadsInTimeUnderLoss(0.1, seed),
  ...Object.fromEntries(
    Object.keys(ELECTION_VARIANTS).flatMap((variant) => [0.02, 0.1].map((loss) => createLossRule(variant, loss))),
  ),
};

function createLossRule(variant: string, loss: number): [string, (seed: number) => boolean] {
  const withinS = getElectionTimeLimitMs(getLossyParameters(variant, loss) as ElectionParams) / 1_000;
  const name = `${loss * 100} % of messages lost, ${variant}: nobody leads for ${withinS.toFixed(1)} s at most`;
  return [name, (seed) => leadsInTime(variant, loss, seed)];
}

const ELECTIONS: readonly Study[] = Object.keys(ELECTION_RULES).map((rule) => ({
  model: { kind: 'election', rule },
  seeds: rule.startsWith('Fencing') ? 10_000 : 1_000,
  rows: [{ name: `${rule}: share of the seeds`, take: 'kept', expected: 1, tolerance: 0 }],
}));

const hasExpectations = ({ expects = [] }: Scenario) => expects.length > 0;

/** Scenarios with no outcome to check, such as the replay of a log. A row for them would pass whatever happened. */
const UNCHECKED_PRESETS = library.filter((scenario) => !hasExpectations(scenario)).map(({ preset }) => preset!);

/**
 * These presets aren't expected to hold for every seed: one is meant for sweeps, and the others' seed was found by
 * search.
 */
const SCENARIOS: readonly Study[] = library
  .filter(hasExpectations)
  .map(({ preset }) => preset!)
  .filter((preset) => !['chaos-raft', 'fencing-off-chaos', 'fencing-on-chaos'].includes(preset))
  .map((preset) => ({
    model: { kind: 'scenario', preset },
    seeds: 100,
    rows: [
      { name: `Scenario ${preset} makes its point: share of the seeds`, take: 'kept', expected: 1, tolerance: 0.1 },
    ],
  }));

const STUDIES: readonly Study[] = [
  ...ELECTIONS,
  ...FIGURE_16,
  ...SPLIT_VOTES,
  {
    model: { kind: 'queue', rho: 0.5, servers: 1, jobs: 40_000 },
    seeds: 8,
    rows: [
      { name: 'M/M/1, ρ = .5: mean time in system', take: 'time', expected: 2, tolerance: 0.03 },
      { name: 'M/M/1, ρ = .5: p99 of time in system', take: 'p99', expected: 9.21, tolerance: 0.03 },
    ],
  },
  {
    model: { kind: 'queue', rho: 0.8, servers: 1, jobs: 120_000 },
    seeds: 8,
    rows: [
      { name: 'M/M/1, ρ = .8: mean time in system', take: 'time', expected: 5, tolerance: 0.05 },
      { name: 'M/M/1, ρ = .8: p99 of time in system', take: 'p99', expected: 23.026, tolerance: 0.05 },
    ],
  },
  {
    model: { kind: 'queue', rho: 0.9, servers: 1, jobs: 110_000 },
    seeds: 16,
    rows: [{ name: 'M/M/1, ρ = .9: mean wait', take: 'wait', expected: 9, tolerance: 0.05 }],
  },
  {
    model: { kind: 'queue', rho: 0.9, servers: 2, jobs: 110_000 },
    seeds: 16,
    rows: [{ name: 'M/M/2, ρ = .9: mean wait', take: 'wait', expected: 4.263158, tolerance: 0.05 }],
  },
  {
    model: { kind: 'queue', rho: 0.9, servers: 5, jobs: 110_000 },
    seeds: 16,
    rows: [{ name: 'M/M/5, ρ = .9: mean wait', take: 'wait', expected: 1.524986, tolerance: 0.05 }],
  },
  {
    model: { kind: 'queue', rho: 0.8, servers: 1, jobs: 50_000, capacity: 5 },
    seeds: 8,
    rows: [
      { name: 'M/M/1/5, ρ = .8: share dropped', take: 'dropped', expected: 0.088819, tolerance: 0.03 },
      { name: 'M/M/1/5, ρ = .8: throughput', take: 'throughput', expected: 0.728944, tolerance: 0.03 },
    ],
  },
  {
    model: { kind: 'attempts', jobs: 20_000 },
    seeds: 8,
    rows: [
      { name: 'p = .3, three receives: mean attempts', take: 'attempts', expected: 1.39, tolerance: 0.01 },
      { name: 'p = .3, three receives: dead-lettered', take: 'deadLettered', expected: 0.027, tolerance: 0.05 },
    ],
  },
  ...POLICIES,
  occ('noBackoff', 'no backoff', 2424),
  occ('exponential', 'exponential backoff', 1861),
  occ('decorrelated', 'decorrelated jitter', 1002),
  occ('equal', 'equal jitter', 812),
  occ('full', 'full jitter', 796),
  ...SCENARIOS,
];

/** Runs a model with one seed. */
function measure(model: Model, seed: number): Partial<Record<Statistic, number>> {
  switch (model.kind) {
    case 'election':
      return { kept: ELECTION_RULES[model.rule]!(seed) ? 1 : 0 };
    case 'scenario': {
      const scenario = library.find(({ preset }) => preset === model.preset)!;
      return { kept: findUnmetExpectations(scenario, seed).length === 0 ? 1 : 0 };
    }
    case 'withoutLeader':
      return { withoutLeader: timeWithoutLeaderMs(model, seed) };
    case 'split':
      return { split: splitsFirstVote(model.servers, model.failed, model.latencyShare, seed) ? 1 : 0 };
    case 'occ':
      return { calls: runOcc(model.strategy, 100, seed).calls };
    case 'sharedWork':
      return { time: mean(dropWarmUp(timesInSystem(model.row, model.jobs, seed))) };
    case 'attempts': {
      const overrides = { failureProbability: 0.3, maxReceiveCount: 3, retryStrategy: 'requeue', itemSize: 'constant' };
      const run = runQueue(getMarkovParameters(0.5, 4, model.jobs, overrides), seed);
      return { attempts: run.attempts / model.jobs, deadLettered: run.deadLettered / model.jobs };
    }
    case 'queue': {
      const overrides: Parameters =
        model.capacity === undefined ? {} : { queueCapacity: model.capacity, submitAttempts: 1 };
      const run = runQueue(getMarkovParameters(model.rho, model.servers, model.jobs, overrides), seed);
      return {
        time: mean(dropWarmUp(run.times)),
        wait: mean(dropWarmUp(run.waits)),
        p99: quantile(dropWarmUp(run.times), 0.99),
        dropped: mean(dropWarmUp(run.dropped).map((isDropped) => (isDropped ? 1 : 0))),
        throughput: run.times.length / (run.endedMs / 1_000),
      };
    }
  }
}

type Task = { readonly study: number; readonly seed: number };
type Sample = Partial<Record<Statistic, number>>;

/** Runs the tasks in a pool with one worker thread per core. */
function runAll(tasks: readonly Task[], onDone: (task: Task, sample: Sample) => void): Promise<void> {
  let next = 0;
  const workers = Array.from({ length: Math.min(availableParallelism(), tasks.length) }, () => {
    const worker = new Worker(new URL(import.meta.url), { workerData: 'paper' });
    return new Promise<void>((resolve, reject) => {
      let current: Task | undefined;
      const sendNextTask = () => {
        current = tasks[next++];
        if (current !== undefined) return worker.postMessage(current);
        worker.terminate().then(() => resolve(), reject);
      };
      worker.on('message', (sample: Sample) => {
        onDone(current!, sample);
        sendNextTask();
      });
      worker.on('error', reject);
      sendNextTask();
    });
  });
  return Promise.all(workers).then(() => undefined);
}

/** Runs only the rows whose name contains `filter`. */
export async function main([filter = '']: readonly string[] = []): Promise<number> {
  const samples: Sample[][] = STUDIES.map(() => []);
  const isChosen = ({ rows }: Study) => rows.some(({ name }) => name.includes(filter));
  const tasks = STUDIES.flatMap((one, study) =>
    isChosen(one) ? Array.from({ length: one.seeds }, (_, k) => ({ study, seed: k + 1 })) : [],
  );
  const unchecked = UNCHECKED_PRESETS.filter((preset) => preset.includes(filter));
  const uncheckedNote = `Not checked, because they state no expected outcome: ${unchecked.join(', ')}.`;
  if (tasks.length === 0) {
    if (unchecked.length === 0) {
      console.error(`No row contains "${filter}".`);
      return 2;
    }
    console.log(uncheckedNote);
    return 0;
  }
  let done = 0;
  await runAll(tasks, ({ study, seed }, sample) => {
    samples[study]![seed - 1] = sample;
    done++;
    if (process.stderr.isTTY) process.stderr.write(`\r${done} of ${tasks.length} runs`);
  });
  if (process.stderr.isTTY) process.stderr.write('\n');
  let missed = 0;
  console.log('| model | published | estimate | 95 % interval | within |');
  console.log('|---|--:|--:|--:|---|');
  STUDIES.forEach((one, study) => {
    if (!isChosen(one)) return;
    const { rows, summary } = one;
    for (const { name, take, expected, tolerance } of rows) {
      const values = samples[study]!.map((sample) => sample[take]!);
      const { found, from, to } = summary === 'median' ? estimateMedian(values) : estimateMean(values);
      const holds = Math.abs(found - expected) <= tolerance * expected;
      if (!holds) missed++;
      const digits = expected >= 100 ? 0 : expected >= 1 ? 3 : 5;
      const interval = `${from.toFixed(digits)} – ${to.toFixed(digits)}`;
      const verdict = `${Math.round(tolerance * 100)} %: ${holds ? 'yes' : '**no**'}`;
      console.log(`| ${name} | ${expected} | ${found.toFixed(digits)} | ${interval} | ${verdict} |`);
    }
  });
  if (unchecked.length > 0) console.log(`\n${uncheckedNote}`);
  return missed === 0 ? 0 : 1;
}

type Estimate = { readonly found: number; readonly from: number; readonly to: number };

function estimateMean(values: readonly number[]): Estimate {
  const found = mean(values);
  const half = 1.96 * standardError(values);
  return { found, from: found - half, to: found + half };
}

/** The confidence interval comes from ranks: the median's relative rank has the standard error 1/(2√n). */
function estimateMedian(values: readonly number[]): Estimate {
  const ranks = (1.96 * 0.5) / Math.sqrt(values.length);
  return {
    found: quantile(values, 0.5),
    from: quantile(values, 0.5 - ranks),
    to: quantile(values, 0.5 + ranks),
  };
}

if (!isMainThread && workerData === 'paper') {
  parentPort!.on('message', ({ study, seed }: Task) => parentPort!.postMessage(measure(STUDIES[study]!.model, seed)));
}
