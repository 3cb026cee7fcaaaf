import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { sumBy } from '#common/utils/math.ts';
import {
  describeTimer,
  describeWork,
  type FactTable,
  formatFew,
  type NoteContext,
  type NotesOf,
  type ProcessNotes,
} from '#engine/narration/processNotes.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { KeyFacts } from '#engine/simulation/machines/machineProcess.ts';
import { hasConnections, hasNodes, type Params } from '../model/parameters.ts';
import type { DispatcherData } from '../model/protocol/dispatcher.ts';
import { getLoads, hasNoWorker, isDeregistered, listAvailableWorkers } from '../model/protocol/dispatching.ts';
import { getPolicy } from '../model/protocol/policies/index.ts';
import { CHOOSE_WORKER } from '../model/protocol/rules.ts';
import type { WorkerData } from '../model/protocol/worker.ts';
import type { Distribution } from '../model/types.ts';

type Context = NoteContext<Params>;

const BREAKER_STATES = { closed: 'closed', open: 'open', halfOpen: 'half open' };

const getWorkerName = (worker: number, { getName }: Context): string => getName(createAddress('worker', worker));

const clients: NotesOf<Distribution, 'clients'> = {
  getPurpose: () => 'It stands for all the clients, which send jobs to the load balancer and wait for the answers.',
  readMemory: (
    { made, madeByHand, waiting, retriesSaved },
    { parameters: { clientTimeoutMs, maxAttempts, retryBudget } },
  ) => ({
    facts: {
      'Jobs sent': made + madeByHand,
      'Still waiting': waiting.size,
      Timeout: clientTimeoutMs > 0 ? formatExactMs(clientTimeoutMs) : undefined,
      ...(maxAttempts > 1 && { 'Attempts allowed': maxAttempts }),
      ...(maxAttempts > 1 && retryBudget > 0 && { 'Retries left in the budget': Math.floor(retriesSaved) }),
    },
  }),
  describeNow: ({ waiting }, context) => [
    waiting.size > 0 ? `${formatCounted(waiting.size, 'client is', 'clients are')} waiting.` : 'No client is waiting.',
    describeTimer(context, 'wait', (when) => `Without an answer, a client times out ${when}.`),
    describeTimer(context, 'pause', (when) => `The next retry is due ${when}.`),
    describeTimer(context, 'arrival', (when) => `The next job is due ${when}.`),
  ],
};

function describePolicy({ parameters, rule }: Context): string {
  if (hasNodes(parameters)) return parameters.nodeScoring === 'leastAllocated' ? 'Spread' : 'Pack';
  return rule === CHOOSE_WORKER.name ? 'Your rule' : getPolicy(parameters.dispatchPolicy).label;
}

/** Undefined for a worker about which the load balancer has no news. */
function findWorkerStatus(data: DispatcherData, worker: number): string | undefined {
  if (isDeregistered(data, worker)) return 'stopping';
  if (data.starting.includes(worker)) return 'starting';
  const health = data.health.get(worker);
  if (health?.isOut) return 'out of rotation';
  return health?.failed ? formatCounted(health.failed, 'failed check') : undefined;
}

function tabulateWorkers(data: DispatcherData, context: Context): FactTable {
  const { parameters } = context;
  const loads = getLoads(data, context);
  const statuses = loads.map((_, index) => findWorkerStatus(data, index + 1));
  const showsStatus = parameters.healthCheckMs > 0 || statuses.some((status) => status !== undefined);
  const countCpus = (node: number) =>
    sumBy([...data.open], ([copyId, at]) => (at === node ? (data.requests.get(copyId) ?? 0) : 0));
  const countConnections = (to: number) => [...data.connections].filter(([, { worker }]) => worker === to).length;
  const rows = loads.map((load, index) => {
    const worker = index + 1;
    const cells = {
      ...(hasNodes(parameters)
        ? { Jobs: load, 'Free CPUs': parameters.nodeCpus - countCpus(worker) }
        : { 'In flight': load }),
      ...(hasConnections(parameters) && { Connections: countConnections(worker) }),
      ...(showsStatus && { Status: statuses[index] ?? 'ready' }),
      ...(parameters.breakerFailures > 0 && { Breaker: BREAKER_STATES[data.breakers.get(worker)?.is ?? 'closed'] }),
    };
    return { label: getWorkerName(worker, context), cells };
  });
  return { title: 'Worker', rows };
}

/** Only plain round robin knows its next worker before the job arrives. */
function readNextTurn(data: DispatcherData, context: Context): KeyFacts {
  const { parameters, rule } = context;
  if (parameters.dispatchPolicy !== 'roundRobin' || rule || hasNodes(parameters) || hasConnections(parameters))
    return {};
  const available = listAvailableWorkers(data, context);
  const next = available.find((worker) => worker > data.last) ?? available[0];
  return { 'Next turn': next === undefined ? undefined : getWorkerName(next, context) };
}

function describeDispatch(data: DispatcherData, context: Context): string {
  const [next] = data.waiting;
  if (hasNoWorker(data, context)) return 'It has no worker in rotation.';
  if (next === undefined)
    return data.outside.size > 0 ? 'It’s waiting for a job to finish.' : 'It’s waiting for the next job.';
  if (hasNodes(context.parameters))
    return `It’s waiting for a worker with ${formatCounted(next.cpus ?? 1, 'free CPU')} for job ${next.id}.`;
  if (context.parameters.dispatchPolicy === 'byHand')
    return `It’s waiting for you to pick a worker for job ${next.id}.`;
  return `It’s waiting for a worker that can take job ${next.id}.`;
}

const dispatcher: NotesOf<Distribution, 'dispatcher'> = {
  getPurpose: ({ parameters }) =>
    hasConnections(parameters)
      ? 'It accepts the clients’ connections, and passes their jobs on to the workers.'
      : 'It picks a worker for each job, and counts the jobs that haven’t finished yet.',
  readMemory: (data, context) => ({
    facts: {
      Policy: describePolicy(context),
      'Last picked': data.last > 0 ? getWorkerName(data.last, context) : undefined,
      ...readNextTurn(data, context),
      'Waiting here': data.waiting.size + data.outside.size,
      'Health checks': context.parameters.healthCheckMs > 0 ? 'on' : 'off',
    },
    table: tabulateWorkers(data, context),
  }),
  describeNow(data, context) {
    const { openJobsLimit } = context.parameters;
    return [
      openJobsLimit > 0 &&
        data.open.size >= openJobsLimit &&
        `It has reached its limit of ${formatCounted(openJobsLimit, 'unfinished job')}.`,
      describeDispatch(data, context),
      describeTimer(context, 'check', (when) => `Its next health check is due ${when}.`),
      describeTimer(context, 'scale', (when) => `It reviews the number of workers ${when}.`),
    ];
  },
};

function describeActivity({ working, pods, remainingVictims: [victim] }: WorkerData, context: Context): string {
  if (context.state === 'starting') return 'It’s warming up, so it can’t work yet.';
  if (working !== undefined) return describeWork(context, `job ${working.id}`);
  if (pods.length > 0) return `It’s running ${formatCounted(pods.length, 'job')}.`;
  if (context.state !== 'idle') return 'It has no jobs left.';
  if (victim !== undefined) return `It has asked ${getWorkerName(victim, context)} for work to steal.`;
  return 'It’s waiting for a job.';
}

const worker: NotesOf<Distribution, 'worker'> = {
  getPurpose: ({ parameters }) =>
    hasNodes(parameters)
      ? 'It runs the jobs that the load balancer places on it, all at the same time.'
      : 'It works on one job at a time. Any others that it gets wait in its own queue.',
  readMemory: ({ working, pods, queue, done }, { parameters }) => ({
    facts: hasNodes(parameters)
      ? {
          Running: formatFew(pods.map(({ id }) => `job ${id}`)),
          'CPUs requested': `${sumBy(pods, ({ cpus = 1 }) => cpus)} of ${parameters.nodeCpus}`,
          'Jobs done': done,
        }
      : {
          Job: working?.id,
          ...(parameters.maxAttempts > 1 && { Attempt: working && (working.attempt ?? 1) }),
          'In its queue': queue.size,
          'Jobs done': done,
        },
  }),
  describeNow: (data, context) => [
    describeActivity(data, context),
    context.state === 'starting' && describeTimer(context, 'start', (when) => `Its warm-up is due to end ${when}.`),
    describeTimer(context, 'preStop', (when) => `It still takes jobs, until its preStop hook ends ${when}.`),
    context.state === 'leaving' && 'It’s shutting down.',
    context.state === 'refusing' && 'It’s shutting down, and refuses new jobs.',
    data.checks.length > 0 &&
      `${formatCounted(data.checks.length, 'health check is', 'health checks are')} waiting for its answer.`,
  ],
};

const results: NotesOf<Distribution, 'results'> = {
  getPurpose: () => 'It keeps the results of finished jobs.',
  readMemory: ({ stored, recent }) => ({ facts: { 'Jobs saved': stored, 'Latest job': recent.at(-1) } }),
  describeNow: () => ['It’s waiting for the next result.'],
};

export const processNotes: ProcessNotes<Distribution> = { clients, dispatcher, worker, results };
