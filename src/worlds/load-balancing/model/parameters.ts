import { HOUR_MS, MAX_JOB_MS } from '#engine/simulation/scenarios/commands.ts';
import {
  choice,
  count,
  factor,
  group,
  ms,
  numbers,
  off,
  on,
  type ParamsOf,
  probability,
  toChoices,
} from '#engine/simulation/scenarios/parameterBuilder.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';
import { arrivalParameters } from '../../common/model/arrivalParameters.ts';
import { backoffParameters } from '../../common/model/backoffParameters.ts';
import { gracePeriodParameter } from '../../common/model/plannedStop.ts';
import { toServiceChoices } from '../../common/model/services.ts';
import { policies } from './protocol/policies/index.ts';
import { getPlatform, SERVICES } from './services.ts';

const definitions = [
  ...group('Load balancing', {
    dispatchPolicy: choice('Policy', 'How the load balancer picks a worker.', toChoices(policies), {
      hearers: ['dispatcher', 'worker'],
      unsafe: { byHand: 'each job waits until you assign it' },
    }),
    tieBreak: choice(
      'Tie-break',
      'Which worker gets the job if several have the fewest unfinished jobs.',
      {
        nextInTurn: ['Next in turn', 'The first one after the worker that got the last job.'],
        leastRecentlyUsed: [
          'Least recently used',
          'The worker whose job count has been unchanged for longest, as in HAProxy.',
        ],
      },
      { role: 'given' },
    ),
    workers: count(
      'Workers',
      'How many workers there are. If you lower this, surplus workers finish their jobs, then stop.',
      4,
      { playgroundMin: 1, hearers: ['dispatcher'], role: 'capacity' },
    ),
    connections: count(
      'Long-lived connections',
      'The clients send their jobs over this many connections, and each connection stays with one worker.',
      0,
      { max: 100, sliderMax: 20, words: { 0: 'none: each job is balanced' }, isZeroUnlimited: true },
    ),
    connectionMaxAgeMs: ms(
      'Maximum connection age',
      'A connection older than this is replaced before its next job.',
      0,
      {
        sliderMax: 60_000,
        max: HOUR_MS,
        step: 100,
        words: { 0: 'no limit' },
        isZeroUnlimited: true,
        hiddenCosts: { lowered: 'Each new connection costs a handshake.' },
      },
    ),
    showSizes: on('Show job sizes', 'A video is drawn wider than a photo. Otherwise all jobs look alike.', {
      changes: 'now',
      role: 'given',
    }),
  }),
  ...group('Pod scheduling', {
    nodeCpus: count(
      'CPUs per node',
      'Each worker is a node, which runs as many pods at a time as it has room for.',
      0,
      {
        max: 64,
        sliderMax: 16,
        words: { 0: 'off: one job at a time' },
        selectsTerms: true,
        changes: 'restart',
        role: 'given',
      },
    ),
    videoCpus: count(
      'CPU request of a large pod',
      'How many CPUs a large pod requests. Every other pod requests one CPU.',
      2,
      {
        min: 1,
        max: 64,
        sliderMax: 16,
        role: 'workload',
        phrase: (value) => `a large pod requests ${value} CPUs`,
      },
    ),
    nodeScoring: choice('Node scoring', 'Which of the nodes with enough room gets a pod.', {
      leastAllocated: ['Spread (LeastAllocated)', 'The node with the most free CPUs.'],
      mostAllocated: ['Pack (MostAllocated)', 'The node with the fewest free CPUs.'],
    }),
  }),
  ...group('Arrivals', {
    arrivalRatePerSecond: {
      ...arrivalParameters.arrivalRatePerSecond,
      sentence: 'How many jobs are uploaded each second.',
      default: 2,
      hearers: ['clients'],
    },
    arrivals: { ...arrivalParameters.arrivals, hearers: ['clients'] },
    burstSize: arrivalParameters.burstSize,
    itemCount: {
      ...arrivalParameters.itemCount,
      sentence: 'No more jobs are uploaded after this many.',
      hearers: ['clients'],
    },
  }),
  ...group('Work', {
    processingMs: ms('Processing time', 'How long a worker takes for an ordinary job.', 1_000, {
      min: 1,
      sliderMax: 60_000,
      max: MAX_JOB_MS,
      step: 100,
      appliesToNew: 'attempts',
      role: 'workload',
      phrase: (value) => `a job takes ${value}`,
    }),
    bigJobEvery: count('Every n-th job is a video', 'Which jobs are videos.', 0, {
      max: 50,
      words: { 0: 'none' },
      role: 'workload',
      phrase: (value) => `one job in ${value} is a video`,
    }),
    bigJobFactor: factor('A video takes', 'How long a video takes, as a multiple of a photo’s time.', 5, {
      max: 20,
      step: 0.5,
      role: 'workload',
    }),
    itemSize: choice(
      'Job sizes',
      'How much the work differs from job to job; the average stays the same.',
      {
        constant: ['All alike', 'Every job is the same amount of work.'],
        exponential: ['Mixed', 'Many small ones, some large (exponential).'],
        heavyTailed: ['A few giants', 'Most are small, a few are huge (Pareto, shape 2.2).'],
      },
      { role: 'workload', phrase: () => 'some jobs are much larger than others' },
    ),
    brokenWorkers: numbers('Broken workers', 'Which workers fail every job, listed by number.', {
      noun: 'worker',
      verb: 'Break',
      min: 1,
      max: 100,
      most: 100,
      role: 'fault',
      phrase: (value, count) => (count === 1 ? `worker ${value} is broken` : `workers ${value} are broken`),
    }),
    failAfterMs: ms('A failing attempt takes', 'How long a broken worker needs to fail a job.', 200, {
      min: 1,
      sliderMax: 60_000,
      max: MAX_JOB_MS,
      step: 10,
      appliesToNew: 'attempts',
      role: 'workload',
    }),
  }),
  ...group('Overload', {
    openJobsLimit: count(
      'Concurrency limit',
      'The load balancer accepts a job only while fewer than this many are unfinished.',
      0,
      {
        max: 1_000,
        scale: 'log',
        words: { 0: 'none' },
        hearers: ['dispatcher'],
        isZeroUnlimited: true,
      },
    ),
    whenFull: choice('When full', 'What happens to a new job when the limit is reached.', {
      refuse: ['Reject', 'Load shedding: the client is rejected immediately.'],
      wait: ['Make them wait', 'Backpressure: the client waits until there is room.'],
    }),
    // The longest idle timeout of an AWS Application Load Balancer.
    clientTimeoutMs: ms('Client timeout', 'How long a client waits for an answer before it gives up.', 0, {
      sliderMax: 60_000,
      max: MAX_JOB_MS,
      step: 100,
      words: { 0: 'for ever' },
      role: 'given',
    }),
  }),
  ...group('Retries', {
    maxAttempts: count('Maximum attempts', 'How many times a client tries. One means no retries.', 1, {
      min: 1,
      max: 10,
    }),
    ...backoffParameters,
    retryBudget: probability('Retry budget', 'Limits the clients’ retries to this share of their answered jobs.', 0, {
      words: { 0: 'none' },
      isZeroUnlimited: true,
      sane: [0.05, 0.3],
    }),
  }),
  ...group('Circuit breaker', {
    breakerFailures: count(
      'Breaker opens after',
      'After this many failures in a row, the worker gets no more jobs for a while.',
      0,
      { sliderMax: 20, max: 1_000, words: { 0: 'off' }, hearers: ['dispatcher'], isZeroUnlimited: true, sane: [3, 10] },
    ),
    breakerTimeoutMs: ms(
      'Breaker timeout',
      'A job with no answer after this time counts as a failure, like an error or a refused connection.',
      0,
      {
        sliderMax: 60_000,
        max: MAX_JOB_MS,
        step: 100,
        words: { 0: 'none' },
        isZeroUnlimited: true,
        hiddenCosts: { lowered: 'The breaker also opens for a worker that’s only busy.' },
      },
    ),
    breakerOpenMs: ms(
      'Break duration',
      'How long the breaker stays open. It then goes half-open and sends one job as a test.',
      4_000,
      {
        min: 100,
        sliderMax: 60_000,
        max: HOUR_MS,
        step: 100,
      },
    ),
  }),
  ...group('Health checks', {
    healthCheckMs: ms(
      'Health check interval',
      'How often the load balancer asks each worker whether it’s healthy.',
      0,
      {
        sliderMax: 60_000,
        max: HOUR_MS,
        step: 100,
        words: { 0: 'off' },
        hearers: ['dispatcher'],
        isZeroUnlimited: true,
        sane: [1_000, 60_000],
        hiddenCosts: { raised: 'A broken worker gets jobs for longer.' },
      },
    ),
    healthTimeoutMs: ms(
      'Health check timeout',
      'A check fails if the worker takes longer than this to answer.',
      1_500,
      {
        min: 100,
        sliderMax: 60_000,
        max: HOUR_MS,
        step: 100,
        hiddenCosts: { raised: 'A broken worker gets jobs for longer.' },
      },
    ),
    unhealthyAfter: count(
      'Unhealthy threshold',
      'After this many failed checks in a row, a worker gets no more jobs.',
      3,
      {
        min: 1,
        sliderMax: 10,
        max: 100,
        hiddenCosts: {
          raised: 'A broken worker gets jobs for longer.',
          lowered: 'A busy worker is also taken out of rotation sooner.',
        },
      },
    ),
    whenUnhealthy: choice(
      'When a worker is unhealthy',
      'What happens to a worker that reaches the unhealthy threshold.',
      {
        takeOut: ['Out of rotation (readiness)', 'It gets no more jobs until it passes its checks again.'],
        restart: ['Restart it (liveness)', 'It is stopped, its jobs fail, and it starts again.'],
      },
    ),
    whenNoWorker: choice(
      'When no worker is ready',
      'What happens to a new job while no worker is in rotation.',
      {
        wait: ['It waits', 'It waits at the load balancer.'],
        fail: ['It fails (503)', 'Its client gets an error immediately.'],
      },
      { role: 'given' },
    ),
    healthyAfter: count('Healthy threshold', 'After this many passed checks in a row, a worker gets jobs again.', 3, {
      min: 1,
      sliderMax: 10,
      max: 100,
    }),
    checksDuringStart: off('Check starting workers', 'A worker gets health checks while it starts, and fails them.', {
      role: 'given',
    }),
    healthGraceMs: ms(
      'Health check grace period',
      'For this long after its launch, a starting worker’s checks don’t count.',
      0,
      {
        sliderMax: 60_000,
        max: HOUR_MS,
        step: 100,
        words: { 0: 'none' },
        hiddenCosts: { raised: 'A worker that never starts is noticed later.' },
      },
    ),
  }),
  ...group('Autoscaler', {
    scaleEveryMs: ms('Autoscaler interval', 'How often the autoscaler decides how many workers it needs.', 0, {
      sliderMax: 60_000,
      max: HOUR_MS,
      step: 100,
      words: { 0: 'off' },
      hearers: ['dispatcher'],
      role: 'capacity',
      isZeroUnlimited: true,
      sane: [1_000, 60_000],
    }),
    jobsPerWorker: factor('Jobs per worker', 'How many unfinished jobs per worker the autoscaler aims for.', 1.5, {
      min: 0.5,
      max: 20,
      step: 0.5,
    }),
    minWorkers: count(
      'Minimum workers',
      'The autoscaler never goes below this. It goes to 0 only if jobs can wait for a worker.',
      2,
      {
        playgroundMin: 1,
        role: 'capacity',
        staysBelow: 'maxWorkers',
      },
    ),
    maxWorkers: count('Maximum workers', 'The autoscaler never goes above this.', 8, { min: 1, role: 'capacity' }),
    workerStartMs: ms('Worker startup time', 'The time from adding a worker until it can work.', 6_000, {
      sliderMax: 60_000,
      max: HOUR_MS,
      step: 100,
      role: 'hardware',
      phrase: (value) => `a new worker takes ${value} to start`,
    }),
    // Kubernetes limits `stabilizationWindowSeconds` to an hour.
    scaleDownAfterMs: ms('Scale-in delay', 'How long the autoscaler waits before it removes surplus workers.', 6_000, {
      sliderMax: 600_000,
      max: HOUR_MS,
      step: 100,
    }),
    scaleInProtection: off('Scale-in protection', 'The autoscaler never removes a worker that has a job.'),
  }),
  ...group('Network', {
    linkMs: ms('Link delay', 'How long a message takes between load balancer, workers and album.', 200, {
      max: 10_000,
      step: 10,
      hearers: ['worker'],
      changes: 'nextUse',
      role: 'hardware',
      phrase: (value) => `a message takes ${value}`,
    }),
    submitLinkMs: ms('Link delay from the clients', 'How long an upload takes to reach the load balancer.', 200, {
      max: 10_000,
      step: 10,
      role: 'hardware',
      phrase: (value) => `a message from a client takes ${value}`,
    }),
  }),
  ...group('Deploys', {
    gracePeriodMs: {
      ...gracePeriodParameter,
      sentence: 'How long a stopping worker may keep running before it’s killed. A common default is 30 s.',
    },
    // AWS limits a target group's deregistration delay to an hour.
    routingDelayMs: ms(
      'Routing delay',
      'After a worker begins to stop, the load balancer still sends it jobs for this long.',
      0,
      {
        sliderMax: 600_000,
        max: HOUR_MS,
        step: 100,
        words: { 0: 'none' },
        role: 'hardware',
        phrase: (value) => `the load balancer learns of a stop ${value} late`,
      },
    ),
    preStopMs: ms(
      'preStop hook',
      'A stopping worker still takes jobs for this long, and only then drains. The time counts against the grace period.',
      0,
      {
        sliderMax: 600_000,
        max: HOUR_MS,
        step: 100,
        words: { 0: 'none' },
        staysBelow: 'gracePeriodMs',
        hiddenCosts: { raised: 'Each stop takes longer.' },
      },
    ),
  }),
  ...group('Cloud', {
    service: choice(
      'Cloud service',
      'Which cloud service’s terms and settings are shown. The run stays the same.',
      toServiceChoices(SERVICES),
      { changes: 'restart', role: 'given', selectsTerms: true },
    ),
  }),
];

/** The distribution world's parameters, in display order. */
export const distributionParameters: readonly ParameterDescription[] = definitions;

/** The parameters' values, as the processes see them. */
export type Params = ParamsOf<typeof definitions>;

/** Whether the workers are nodes, and the jobs pods. */
export const hasNodes = ({ nodeCpus }: Pick<Params, 'nodeCpus'>): boolean => nodeCpus > 0;

/** Neither a scheduler nor a person picks a worker for a connection. */
export const hasConnections = (params: Params): boolean =>
  params.connections > 0 && !hasNodes(params) && params.dispatchPolicy !== 'byHand';

export const restartsWorkers = ({ healthCheckMs, whenUnhealthy }: Params): boolean =>
  healthCheckMs > 0 && whenUnhealthy === 'restart';

/** Only the autoscaler and restarts give a worker a startup time. */
const canCheckStarts = (params: Params): boolean =>
  restartsWorkers(params) || (params.healthCheckMs > 0 && params.scaleEveryMs > 0);

const USED_IF: { readonly [Name in keyof Params]?: (params: Params) => boolean } = {
  dispatchPolicy: (params) => !hasNodes(params),
  connections: (params) => hasConnections({ ...params, connections: 1 }),
  tieBreak: (params) => getDispatchPolicy(params) === 'leastBusy',
  breakerTimeoutMs: ({ breakerFailures }) => breakerFailures > 0,
  connectionMaxAgeMs: hasConnections,
  nodeCpus: (params) => hasNodes(params) || getPlatform(params).followsKubernetes,
  videoCpus: hasNodes,
  nodeScoring: hasNodes,
  whenUnhealthy: ({ healthCheckMs }) => healthCheckMs > 0,
  healthyAfter: (params) => !restartsWorkers(params),
  checksDuringStart: canCheckStarts,
  healthGraceMs: (params) => canCheckStarts(params) && params.checksDuringStart,
  scaleInProtection: ({ scaleEveryMs }) => scaleEveryMs > 0,
};

export const isParameterUsed = (name: string, params: Params): boolean =>
  USED_IF[name as keyof Params]?.(params) ?? true;

/** The policy in force. The scheduler uses none, so nobody steals jobs or assigns them by hand. */
export const getDispatchPolicy = (params: Params): Params['dispatchPolicy'] =>
  hasNodes(params) ? 'roundRobin' : params.dispatchPolicy;

/** Looks up a parameter's description by its type-checked name. */
export const getParameter = (name: keyof Params): ParameterDescription =>
  distributionParameters.find((parameter) => parameter.name === name)!;
