import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import * as shutdown from './shutdown.actions.ts';
import { getCallTimeoutMs, replyTimeoutMs } from './timers.ts';
import * as actions from './worker.actions.ts';
import { acksBeforeWork, attemptKey, currentJob, type ImageWorker, NEW_WORKER, type WorkerSpec } from './worker.ts';

/** Without a pause between polls, simulated time would stand still on a link with no delay. */
const MIN_POLL_INTERVAL_MS = 1;

const { types, guard, paramGuard, action, delay, on } = typedMachine<WorkerSpec>();

const acksFirst = ({ retryStrategy }: Params) => acksBeforeWork(retryStrategy);
const pausesBetweenPolls = ({ pollIntervalMs, longPollMs }: Params) => pollIntervalMs > 0 || longPollMs === 0;
const retriesAtOnce = ({ retryStrategy }: Params) => retryStrategy === 'immediate';
const fetchesBatches = ({ fetchCount }: Params) => fetchCount > 1;
const worksOnBatchesBeforeAck = (params: Params) => fetchesBatches(params) && !acksFirst(params);
const ignoresSignal = ({ onTerminate }: Params) => onTerminate === 'ignore';
const releasesOnSignal = ({ onTerminate }: Params) => onTerminate === 'release';
const hearsSignal = (params: Params) => !ignoresSignal(params);
const releasesAtDeadline = (params: Params) =>
  releasesOnSignal(params) && params.gracePeriodMs > 0 && !acksFirst(params);
/** `deleting` inherits the job timeout, but the timer never runs there. */
const showsJobTimeout = (params: Params) => params.jobTimeoutMs > 0 && !acksFirst(params);

const workerSetup = setup({
  types,
  guards: {
    isStaleReply: on('received', 'nothing').guard((worker, { message }) => message.requestId !== worker.requestId),
    isPrefetchReply: on('received', 'nothing').guard(
      (worker, { message }) => worker.isAsking && message.requestId === worker.requestId,
    ),
    isOtherReceipt: on('deleted', 'refused').guard((worker, { message }) => {
      const { messageId, receipt } = currentJob(worker);
      return message.messageId !== messageId || message.receipt !== receipt;
    }),
    isCurrentAttempt: on('callDone', 'callRefused', 'stored').guard(
      (worker, { message }) => message.about === attemptKey(currentJob(worker)),
    ),
    isDraining: guard((worker) => worker.leaving),
    ignoresSignal: paramGuard(ignoresSignal),
    releasesOnSignal: paramGuard(releasesOnSignal),
    isUnwantedPrefetch: on('received').guard(
      (worker, { message }) => worker.releasesJobs && worker.isAsking && message.requestId === worker.requestId,
    ),
    isSignalRepeated: guard((worker) => worker.releasesJobs),
    awaitsLastFetch: guard((worker) => worker.releasesJobs && worker.isAsking),
    awaitsPrefetch: guard((worker) => worker.awaitsPrefetch && worker.isAsking),
    currentJobAcksFirst: guard((worker) => acksBeforeWork(currentJob(worker).strategy)),
    isPrefetching: guard((worker) => worker.isAsking),
    hasBufferedJob: guard((worker) => worker.fetched.length > 0),
    bufferedJobAcksFirst: guard(({ fetched: [next] }) => next !== undefined && acksBeforeWork(next.strategy)),
    acksFirst: paramGuard(acksFirst),
    pausesBetweenPolls: paramGuard(pausesBetweenPolls),
    usesPhotoStore: paramGuard(({ dependencyConcurrency }) => dependencyConcurrency > 0),
    workFailed: guard((worker) => currentJob(worker).fatedReason !== undefined),
    shouldRetryNow: guard((worker) => worker.decision === 'again'),
  },
  actions: {
    boot: action(actions.boot),
    receive: action(actions.receive),
    prefetch: action(actions.prefetch),
    endPrefetch: action(actions.endPrefetch),
    cancelReceive: action(actions.cancelReceive),
    bufferJobs: on('received').action(actions.bufferJobs),
    ignoreDelivery: on('received').action(actions.ignoreDelivery),
    startNextJob: action(actions.startNextJob),
    startAckedJob: action(actions.startAckedJob),
    abandonJob: action(actions.abandonJob),
    extendLease: action(actions.extendLease),
    callPhotoStore: action(actions.callPhotoStore),
    storeResult: action(actions.storeResult),
    completeJob: action(actions.completeJob),
    retry: action(actions.retry),
    failWork: action(actions.failWork),
    failJobTimeout: action(actions.failJobTimeout),
    failCallRefused: action(actions.failCallRefused),
    failCallTimeout: action(actions.failCallTimeout),
    failStoreTimeout: action(actions.failStoreTimeout),
    ignoreSignal: action(shutdown.ignoreSignal),
    startDraining: on('leaveRequested').action(shutdown.startDraining),
    releaseDelivery: on('received').action(shutdown.releaseDelivery),
    releasePrefetched: action(shutdown.releasePrefetched),
    releaseAll: action(shutdown.releaseAll),
    shutDown: action(shutdown.shutDown),
  },
  delays: {
    answerOverdue: delay((_, { env }) => env.parameters.longPollMs + replyTimeoutMs('linkMs', env)),
    answerTimeout: delay((_, { env }) => replyTimeoutMs('linkMs', env)),
    pollInterval: delay((_, { env }) => Math.max(MIN_POLL_INTERVAL_MS, env.parameters.pollIntervalMs)),
    callTimeout: delay((_, { env }) => getCallTimeoutMs(env.parameters)),
    storeTimeout: delay((_, { env }) => replyTimeoutMs('storeLinkMs', env)),
  },
});

// The id and the names of states and delays are part of the trace: don't rename them.
const config: ConfigOf<typeof workerSetup> = {
  id: 'worker',
  context: { ...NEW_WORKER, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'asking', actions: 'boot', description: 'starts up' } } },
    asking: {
      description: 'Waits for the next job from the queue.',
      meta: { label: 'waiting' },
      entry: 'receive',
      on: {
        received: [
          { guard: 'isStaleReply', actions: 'ignoreDelivery' },
          {
            guard: 'acksFirst',
            target: 'working.deleting',
            actions: ['bufferJobs', 'startNextJob', 'prefetch'],
            description: 'gets a job',
          },
          { target: 'working', actions: ['bufferJobs', 'startNextJob', 'prefetch'], description: 'gets a job' },
        ],
        nothing: [
          { guard: 'isStaleReply' },
          { guard: 'isDraining', target: 'leaving', description: 'shuts down', meta: { isRare: true } },
          { guard: 'pausesBetweenPolls', target: 'resting', description: 'gets nothing' },
          { target: 'asking', reenter: true, description: 'gets nothing, asks again' },
        ],
        leaveRequested: [
          { guard: 'ignoresSignal', actions: 'ignoreSignal' },
          {
            guard: 'releasesOnSignal',
            target: 'draining',
            actions: ['startDraining', 'cancelReceive'],
            description: 'is told to stop',
          },
          { actions: ['startDraining', 'cancelReceive'] },
        ],
      },
      after: {
        answerOverdue: [
          { guard: 'isDraining', target: 'leaving', description: 'shuts down', meta: { isRare: true } },
          { target: 'asking', reenter: true },
        ],
      },
    },
    resting: {
      description: 'The queue was empty. The worker asks again in a moment.',
      meta: { showIf: pausesBetweenPolls },
      on: {
        received: [{ guard: 'isPrefetchReply', actions: ['bufferJobs', 'endPrefetch'] }, { actions: 'ignoreDelivery' }],
        nothing: { guard: 'isPrefetchReply', actions: 'endPrefetch' },
        leaveRequested: [
          { guard: 'ignoresSignal', actions: 'ignoreSignal' },
          { target: 'leaving', actions: 'startDraining', description: 'shuts down', meta: { isRare: true } },
        ],
      },
      after: {
        pollInterval: [
          {
            guard: 'bufferedJobAcksFirst',
            target: 'working.deleting',
            actions: ['startNextJob', 'prefetch'],
            description: 'takes a prefetched job',
            meta: { isRare: true },
          },
          {
            guard: 'hasBufferedJob',
            target: 'working',
            actions: ['startNextJob', 'prefetch'],
            description: 'takes a prefetched job',
            meta: { isRare: true },
          },
          { target: 'asking', description: 'asks again' },
        ],
      },
    },
    working: {
      description: 'Has a job and works on it.',
      initial: 'processing',
      on: {
        received: [
          { guard: 'isUnwantedPrefetch', actions: ['releaseDelivery', 'endPrefetch'] },
          { guard: 'isPrefetchReply', actions: ['bufferJobs', 'endPrefetch'] },
          { actions: 'ignoreDelivery' },
        ],
        nothing: { guard: 'isPrefetchReply', actions: 'endPrefetch' },
        'timer.heartbeat': { actions: 'extendLease' },
        'timer.jobTimeout': {
          target: 'deciding',
          actions: 'failJobTimeout',
          description: 'takes too long',
          meta: { showIf: showsJobTimeout },
        },
        'timer.release': [
          // The queue has deleted this job, so the worker's only chance is to finish it.
          { guard: 'currentJobAcksFirst', actions: 'releasePrefetched' },
          { target: 'releasing', description: 'runs out of time', meta: { showIf: releasesAtDeadline } },
        ],
        leaveRequested: [
          { guard: 'ignoresSignal', actions: 'ignoreSignal' },
          // A second signal does not move the deadline.
          { guard: 'isSignalRepeated' },
          { guard: 'isPrefetching', actions: ['startDraining', 'cancelReceive'] },
          { actions: 'startDraining' },
        ],
      },
      states: {
        deleting: {
          description: 'Asks the queue to delete the job before the work starts, and waits for the answer.',
          meta: { showIf: acksFirst },
          on: {
            deleted: [
              { guard: 'isOtherReceipt' },
              { target: 'processing', actions: 'startAckedJob', description: 'has deleted the job' },
            ],
            refused: [
              { guard: 'isOtherReceipt' },
              {
                guard: 'isDraining',
                target: '#worker.leaving',
                actions: 'abandonJob',
                description: 'is refused, shuts down',
                meta: { isRare: true },
              },
              // The broker may redeliver the job at once. Without a pause, this would repeat within one instant.
              { target: '#worker.resting', actions: 'abandonJob', description: 'is refused', meta: { isRare: true } },
            ],
          },
          after: {
            answerTimeout: {
              target: '#worker.deciding',
              actions: 'abandonJob',
              description: 'gets no answer',
              meta: { isRare: true },
            },
          },
        },
        processing: {
          description: 'Works on the job.',
          meta: { label: 'working' },
          on: {
            'timer.work': [
              {
                guard: 'workFailed',
                target: '#worker.deciding',
                actions: 'failWork',
                description: 'fails the attempt',
              },
              {
                guard: 'usesPhotoStore',
                target: 'calling',
                actions: 'callPhotoStore',
                description: 'calls the photo store',
              },
              { target: 'storing', actions: 'storeResult', description: 'finishes the work' },
            ],
          },
        },
        calling: {
          description: 'Waits for the photo store.',
          on: {
            callDone: {
              guard: 'isCurrentAttempt',
              target: 'storing',
              actions: 'storeResult',
              description: 'gets the answer',
            },
            callRefused: {
              guard: 'isCurrentAttempt',
              target: '#worker.deciding',
              actions: 'failCallRefused',
              description: 'is refused',
            },
          },
          after: {
            callTimeout: {
              target: '#worker.deciding',
              actions: 'failCallTimeout',
              description: 'gets no answer',
              meta: { isRare: true },
            },
          },
        },
        storing: {
          description: 'Stores the result and waits for the answer.',
          on: {
            stored: {
              guard: 'isCurrentAttempt',
              target: '#worker.deciding',
              actions: 'completeJob',
              description: 'has stored the result',
            },
          },
          after: {
            storeTimeout: {
              target: '#worker.deciding',
              actions: 'failStoreTimeout',
              description: 'gets no answer',
              meta: { isRare: true },
            },
          },
        },
      },
    },
    deciding: {
      description: 'Decides what happens to the job: delete it, release it or try again.',
      always: [
        {
          guard: 'shouldRetryNow',
          target: 'working',
          actions: 'retry',
          description: 'tries again immediately',
          meta: { showIf: retriesAtOnce },
        },
        {
          guard: 'bufferedJobAcksFirst',
          target: 'working.deleting',
          actions: ['startNextJob', 'prefetch'],
          description: 'takes a prefetched job',
          meta: { showIf: fetchesBatches },
        },
        {
          guard: 'hasBufferedJob',
          target: 'working',
          actions: ['startNextJob', 'prefetch'],
          description: 'takes a prefetched job',
          meta: { showIf: worksOnBatchesBeforeAck },
        },
        { guard: 'awaitsLastFetch', target: 'draining', description: 'still expects jobs', meta: { isRare: true } },
        { guard: 'awaitsPrefetch', target: 'asking', description: 'still expects jobs', meta: { isRare: true } },
        { guard: 'isDraining', target: 'leaving', description: 'shuts down', meta: { showIf: hearsSignal } },
        { target: 'asking', description: 'asks for the next job' },
      ],
    },
    draining: {
      description: 'Was told to stop. Waits for the last answer from the queue, to release any job that is on its way.',
      on: {
        received: [
          { guard: 'isStaleReply', actions: 'ignoreDelivery' },
          { target: 'leaving', actions: 'releaseDelivery', description: 'shuts down' },
        ],
        nothing: [{ guard: 'isStaleReply' }, { target: 'leaving', description: 'shuts down' }],
        'timer.release': { target: 'leaving', description: 'shuts down' },
      },
      after: { answerOverdue: { target: 'leaving', description: 'shuts down' } },
    },
    releasing: {
      description:
        'The grace period is nearly over. Stops its work and releases its jobs, so that others can take them.',
      entry: 'releaseAll',
      always: { target: 'leaving', description: 'has released its jobs' },
    },
    leaving: {
      description: 'Was told to stop, has no more work, and exits.',
      entry: 'shutDown',
    },
  },
};

/** A worker polls for jobs and handles them one at a time: it does the work, stores the result and acks the job. */
export const workerMachine = workerSetup.createMachine(config);

/** A worker as a process. It has no disk, so after a restart it does not know which job it had. */
export const worker = machineProcess<ImageWorker>({
  machine: workerMachine,
  keyFacts: ({ holding, fetched, succeeded, failed }) => ({
    Job: holding?.item.id,
    Delivery: holding?.receiveCount,
    Attempt: holding?.attempt,
    Prefetched: fetched.length,
    'Jobs done': succeeded,
    Failures: failed,
  }),
});
