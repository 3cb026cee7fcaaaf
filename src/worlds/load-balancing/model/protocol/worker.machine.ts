import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import { needsWarmUp, needsWarmUpNow } from './autoscaler.ts';
import * as actions from './worker.actions.ts';
import { hasJob, NEW_WORKER, type WorkerData, type WorkerSpec } from './worker.ts';

const { types, guard, paramGuard, action, on } = typedMachine<WorkerSpec>();

const hasBrokenWorkers = ({ brokenWorkers }: Params): boolean => brokenWorkers.length > 0;
const hasPreStopWait = ({ preStopMs }: Params): boolean => preStopMs > 0;
const hasRoutingDelay = ({ routingDelayMs }: Params): boolean => routingDelayMs > 0;

const workerSetup = setup({
  types,
  guards: {
    needsWarmUp: guard((_, { env }) => needsWarmUpNow(env)),
    hasPreStopWait: paramGuard(hasPreStopWait),
    hasJob: guard(hasJob),
    hasNoJob: guard((worker) => !hasJob(worker)),
    isDrained: guard((worker) => !hasJob(worker) && worker.mayLeave),
  },
  actions: {
    boot: action(actions.boot),
    trackLinkDelay: action(actions.trackLinkDelay),
    startWarmUp: action(actions.startWarmUp),
    reportReady: action(actions.reportReady),
    enqueueJob: on('job').action(actions.enqueueJob),
    acceptJob: on('job').action(actions.acceptJob),
    startNextJob: action(actions.startNextJob),
    completeJob: action(actions.completeJob),
    endPod: on('timer.pod', 'timer.podFail').action(actions.endPod),
    failJob: action(actions.failJob),
    handleHealthCheck: on('checkHealth').action(actions.handleHealthCheck),
    startStealing: action(actions.startStealing),
    tryNextVictim: action(actions.tryNextVictim),
    handleStealRequest: on('mayITake').action(actions.handleStealRequest),
    handleStealReply: on('take').action(actions.handleStealReply),
    enqueueStolenJobs: on('take').action(actions.enqueueStolenJobs),
    startPreStopWait: action(actions.startPreStopWait),
    refuseJob: on('job').action(actions.refuseJob),
    startDraining: action(actions.startDraining),
    allowShutdown: action(actions.allowShutdown),
    shutDown: action(actions.shutDown),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof workerSetup> = {
  id: 'distribution-worker',
  context: { ...NEW_WORKER, outbox: [] },
  initial: 'off',
  on: { 'timer.pod': { actions: 'endPod' }, 'timer.podFail': { actions: 'endPod' } },
  states: {
    off: {
      on: {
        boot: [
          {
            guard: 'needsWarmUp',
            target: 'starting',
            actions: ['boot', 'trackLinkDelay'],
            description: 'starts up',
            meta: { showIf: needsWarmUp },
          },
          { target: 'idle', actions: ['boot', 'trackLinkDelay'], description: 'starts up' },
        ],
      },
    },
    starting: {
      description: 'Is warming up, and can’t work yet.',
      meta: { showIf: needsWarmUp },
      entry: 'startWarmUp',
      on: {
        job: { actions: 'enqueueJob' },
        take: { actions: 'enqueueStolenJobs' },
        mayITake: { actions: 'handleStealRequest' },
        'timer.start': { target: 'idle', actions: 'reportReady', description: 'becomes ready' },
        leaveRequested: [
          {
            guard: 'hasPreStopWait',
            target: 'preStop',
            actions: 'startNextJob',
            description: 'begins to stop',
            meta: { isRare: true },
          },
          { target: 'leaving', actions: 'startNextJob', description: 'begins to stop', meta: { isRare: true } },
        ],
      },
    },
    idle: {
      description: 'Has nothing to do.',
      entry: 'startStealing',
      on: {
        checkHealth: { actions: 'handleHealthCheck' },
        job: { actions: 'acceptJob' },
        take: { actions: 'handleStealReply' },
        mayITake: { actions: 'handleStealRequest' },
        'timer.ask': { actions: 'tryNextVictim' },
        'timer.rest': { actions: 'startStealing' },
        parameterChanged: { actions: ['trackLinkDelay', 'startStealing'] },
        leaveRequested: [
          { guard: 'hasPreStopWait', target: 'preStop', description: 'begins to stop' },
          { target: 'leaving', description: 'begins to stop' },
        ],
      },
      always: { guard: 'hasJob', target: 'working', description: 'gets a job' },
    },
    working: {
      description: 'Works on a job.',
      on: {
        checkHealth: { actions: 'handleHealthCheck' },
        job: { actions: 'acceptJob' },
        take: { actions: 'handleStealReply' },
        mayITake: { actions: 'handleStealRequest' },
        'timer.finish': { actions: 'completeJob', description: 'finishes a job' },
        'timer.fail': { actions: 'failJob', description: 'fails a job', meta: { showIf: hasBrokenWorkers } },
        parameterChanged: { actions: 'trackLinkDelay' },
        leaveRequested: [
          { guard: 'hasPreStopWait', target: 'preStop', description: 'begins to stop' },
          { target: 'leaving', description: 'begins to stop' },
        ],
      },
      always: { guard: 'hasNoJob', target: 'idle', description: 'runs out of jobs' },
    },
    preStop: {
      description: 'Is stopping, but keeps taking jobs until its preStop hook is over.',
      meta: { label: 'preStop hook', showIf: hasPreStopWait },
      entry: 'startPreStopWait',
      on: {
        checkHealth: { actions: 'handleHealthCheck' },
        job: { actions: 'acceptJob' },
        take: { actions: 'handleStealReply' },
        mayITake: { actions: 'handleStealRequest' },
        'timer.finish': { actions: 'completeJob' },
        'timer.fail': { actions: 'failJob' },
        parameterChanged: { actions: 'trackLinkDelay' },
        'timer.preStop': { target: 'leaving', description: 'has waited' },
      },
    },
    leaving: {
      description: 'Finishes the jobs that it has, then stops.',
      meta: { label: 'draining' },
      entry: 'startDraining',
      on: {
        checkHealth: { actions: 'handleHealthCheck' },
        job: { actions: 'acceptJob' },
        take: { actions: 'handleStealReply' },
        mayITake: { actions: 'handleStealRequest' },
        'timer.finish': { actions: 'completeJob' },
        'timer.fail': { actions: 'failJob' },
        'timer.leave': { actions: 'allowShutdown' },
        'timer.refuse': { target: 'refusing', description: 'stops accepting', meta: { showIf: hasRoutingDelay } },
      },
      always: { guard: 'isDrained', target: 'gone', description: 'has no jobs left' },
    },
    refusing: {
      description: 'Finishes the jobs that it has. Every job that still arrives fails immediately.',
      meta: { showIf: hasRoutingDelay },
      on: {
        job: { actions: 'refuseJob', description: 'fails a new job' },
        take: { actions: 'handleStealReply' },
        mayITake: { actions: 'handleStealRequest' },
        'timer.finish': { actions: 'completeJob' },
        'timer.fail': { actions: 'failJob' },
        'timer.leave': { actions: 'allowShutdown' },
      },
      always: { guard: 'isDrained', target: 'gone', description: 'has no jobs left' },
    },
    gone: { description: 'Has stopped.', entry: 'shutDown' },
  },
};

/** A worker does one job at a time. With work stealing, it asks the other workers for jobs while it is idle. */
export const workerMachine = workerSetup.createMachine(config);

export const worker = machineProcess<WorkerData>({
  machine: workerMachine,
  inspect: ({ queue, working, done }) => ({ queue: [...queue].map(({ id }) => id), working: working?.id, done }),
  keyFacts: ({ queue, working, pods, done }) =>
    pods.length > 0
      ? { Pods: pods.map(({ id }) => id).join(', '), 'Pods done': done }
      : { Job: working?.id, 'In its queue': queue.size, 'Jobs done': done },
});
