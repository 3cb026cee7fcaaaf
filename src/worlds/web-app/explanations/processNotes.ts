import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted, formatNumber } from '#common/format/format.ts';
import { describeTimer, type Knowledge, type NotesOf, type ProcessNotes } from '#engine/narration/processNotes.ts';
import { isInRotation, listServers } from '../model/protocol/balancer.machine.ts';
import { countRunning, getSlowdown } from '../model/protocol/database.machine.ts';
import { DEPENDENCIES, isAbandoned } from '../model/protocol/messages.ts';
import { countWaitingJobs, type QueueDisk } from '../model/protocol/queue.machine.ts';
import { countCalls } from '../model/protocol/server.ts';
import { countThreads } from '../model/protocol/workers.machine.ts';
import type { WebApp } from '../model/types.ts';

const BREAKER_STATES = { closed: 'closed', open: 'open', halfOpen: 'half open' };

const users: NotesOf<WebApp, 'users'> = {
  getPurpose: () => 'It stands for all the users, who browse, upload and buy. Giving up on a request cancels nothing.',
  readMemory: ({ made, pending, retryTokens }, { parameters: { clientTimeoutMs, maxAttempts, retryBudget } }) => ({
    facts: {
      'Requests sent': made,
      'Still waiting': pending.size,
      Timeout: formatExactMs(clientTimeoutMs),
      'Attempts allowed': maxAttempts,
      ...(retryBudget > 0 && { 'Retries left in the budget': Math.floor(retryTokens) }),
    },
  }),
  describeNow: ({ pending }, context) => [
    pending.size > 0 ? `${formatCounted(pending.size, 'user is', 'users are')} waiting.` : 'No user is waiting.',
    describeTimer(context, 'timeout', (when) => `Without a response, an attempt times out ${when}.`),
    describeTimer(context, 'arrival', (when) => `The next request is due ${when}.`),
  ],
};

const balancer: NotesOf<WebApp, 'balancer'> = {
  getPurpose: () => 'It passes requests to the app servers in turn, and skips a server that doesn’t answer its pings.',
  readMemory: (data, { parameters, getName }) => ({
    facts: { 'Requests passed on': data.turn },
    table: {
      title: 'Server',
      rows: listServers(parameters).map((server) => ({
        label: getName(server),
        cells: { 'In rotation': isInRotation(data, server), 'Unanswered pings': data.unanswered[server] ?? 0 },
      })),
    },
  }),
  describeNow: (data, context) => [
    listServers(context.parameters).some((server) => isInRotation(data, server))
      ? 'It’s waiting for the next request.'
      : 'It has no app server in rotation, so every request gets an error.',
    describeTimer(context, 'ping', (when) => `Its next pings are due ${when}.`),
    'A ping needs no thread, so a server whose threads are all stuck stays in rotation.',
  ],
};

const server: NotesOf<WebApp, 'server'> = {
  getPurpose: ({ parameters }) =>
    parameters.waitsAsync
      ? 'It handles requests. A request holds no thread while it waits for another part.'
      : 'It handles requests. Each one blocks a thread while it waits for another part.',
  readMemory: ({ callCount, queue, breaker }, { parameters, elapsedMicros }) => ({
    facts: {
      ...(parameters.waitsAsync
        ? { 'Requests started': callCount }
        : { 'Busy threads': `${callCount} of ${Math.max(callCount, parameters.threads)}` }),
      'In its queue': queue.size,
      'Of those, abandoned': [...queue].filter((request) => isAbandoned(request, elapsedMicros)).length,
      ...(parameters.bulkhead > 0 && { Bulkhead: formatCounted(parameters.bulkhead, 'purchase') }),
      ...(parameters.breakerFailures > 0 && { Breaker: BREAKER_STATES[breaker.is] }),
    },
  }),
  describeNow(data, context) {
    const waits = DEPENDENCIES.map((target) => ({ target, count: countCalls(data, target) }))
      .filter(({ count }) => count > 0)
      .sort((a, b) => b.count - a.count)
      .map(({ target, count }) => {
        const subject = formatCounted(count, 'request is', 'requests are');
        return `${subject} waiting for ${context.getName(target)}.`;
      });
    return [
      waits[0] ?? 'It’s waiting for a request.',
      context.state === 'full' && 'Its queue is full, so it turns new requests away.',
      context.state === 'draining' && 'It’s no longer needed, and stops once it has no requests left.',
      data.breaker.is === 'open' &&
        describeTimer(context, 'breaker', (when) => `It rejects purchases until its breaker goes half open ${when}.`),
      ...waits.slice(1),
    ];
  },
};

const cache: NotesOf<WebApp, 'cache'> = {
  getPurpose: () => 'It keeps photos in its memory, so that most page views don’t need the database.',
  readMemory: ({ expiries }, { parameters, elapsedMicros }) => ({
    facts: {
      'Photos cached': `${expiries.filter((micros) => micros > elapsedMicros).length} of ${expiries.length}`,
      'Time to live': `about ${formatExactMs(parameters.cacheTtlMs)}`,
    },
  }),
  describeNow: ({ expiries }, { elapsedMicros }) => [
    'It’s waiting for the next read.',
    expiries.some((micros) => micros <= elapsedMicros) &&
      'A missing photo comes back only after an app server has read it from the database.',
  ],
};

const database: NotesOf<WebApp, 'database'> = {
  getPurpose: () => 'It runs the queries of page views, uploads and background jobs, in the order of their arrival.',
  readMemory: (data, { parameters }) => ({
    facts: {
      'Running queries': countRunning(data),
      'Waiting queries': data.waiting.size,
      'For background jobs': [...data.running, ...data.waiting].filter((query) => query?.request.route === 'job')
        .length,
      Cores: parameters.cores,
    },
  }),
  describeNow(data, { parameters }) {
    const running = countRunning(data);
    const slowdown = getSlowdown(running + data.waiting.size, parameters);
    return [
      running > 0 ? `It’s running ${formatCounted(running, 'query', 'queries')}.` : 'It’s waiting for a query.',
      slowdown > 1 && `With this many open queries, a new one takes ${formatNumber(slowdown)} times as long.`,
    ];
  },
};

const payments: NotesOf<WebApp, 'payments'> = {
  getPurpose: () => 'It’s another company’s service, which charges for purchases. It takes any number of calls.',
  readMemory: ({ received, calls }) => ({ facts: { 'Calls received': received, 'Unanswered calls': calls.size } }),
  describeNow: ({ calls }) => [
    calls.size > 0 ? `It’s working on ${formatCounted(calls.size, 'payment')}.` : 'It’s waiting for a call.',
  ],
};

const readJobs = (disk: QueueDisk): Knowledge => ({
  facts: {
    'Jobs added': disk.lastQueuedId,
    'Waiting jobs': countWaitingJobs(disk),
    'With the workers': disk.unacked.length,
  },
});

const queue: NotesOf<WebApp, 'queue'> = {
  getPurpose: () => 'It keeps a job for each upload on its disk, until the worker pool has finished that job.',
  readMemory: readJobs,
  readDisk: readJobs,
  describeNow: (data, context) => [
    countWaitingJobs(data) > 0 ? 'It’s waiting for the workers to take more jobs.' : 'It’s waiting for a new job.',
    data.unacked.length > 0 &&
      describeTimer(context, 'silence', (when) => `Without a heartbeat, it takes the worker pool’s jobs back ${when}.`),
  ],
};

const workers: NotesOf<WebApp, 'workers'> = {
  getPurpose: () => 'It resizes uploaded photos in the background, and saves them in the site’s own database.',
  readMemory: (data, { parameters }) => ({
    facts: {
      'Jobs in progress': data.tasks.filter(Boolean).length,
      'Jobs allowed': countThreads(data, parameters),
      'Backlog at the last delivery': data.backlog,
    },
  }),
  describeNow({ tasks }, { parameters }) {
    const count = (step: string) => tasks.filter((task) => task?.step === step).length;
    const [resizing, saving] = [count('resizing'), count('saving')];
    return [
      parameters.workerThreads === 0 && 'It’s stopped, so it takes no new jobs.',
      saving > 0 && `${formatCounted(saving, 'job is', 'jobs are')} waiting for the database.`,
      resizing > 0 && `It’s resizing ${formatCounted(resizing, 'photo')}.`,
      parameters.workerThreads > 0 && resizing + saving === 0 && 'It’s waiting for a job.',
    ];
  },
};

export const processNotes: ProcessNotes<WebApp> = {
  users,
  balancer,
  server,
  cache,
  database,
  payments,
  queue,
  workers,
};
