import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { getRequestCounter } from './requester.ts';
import * as actions from './worker.actions.ts';
import { NEW_WORKER, type RaftWorker, type WorkerSpec } from './worker.ts';

/** Without a pause between polls, simulated time would stand still on a link with no delay. */
const MIN_POLL_INTERVAL_MS = 1;

const { types, guard, action, delay, on } = typedMachine<WorkerSpec>();

const workerSetup = setup({
  types,
  guards: {
    shouldRegister: guard(({ turn }) => turn === 'registering'),
    shouldAsk: guard(({ turn }) => turn === 'asking'),
    shouldWork: guard(({ turn }) => turn === 'working'),
    shouldReport: guard(({ turn }) => turn === 'settling'),
    shouldRest: guard(({ turn }) => turn === 'resting'),
    shouldLeave: guard(({ turn }) => turn === 'gone'),
  },
  actions: {
    boot: on('boot').action(actions.boot),
    openSession: action(actions.openSession),
    requestJob: action(actions.requestJob),
    reportResult: action(actions.reportResult),
    handleReply: on('reply').action(actions.handleReply),
    handleTimeout: on('timer.answer').action(actions.handleTimeout),
    retryRequest: on('timer.again').action(actions.retryRequest),
    startWork: action(actions.startWork),
    finishWork: action(actions.finishWork),
    stopResting: action(actions.stopResting),
    startDraining: action(actions.startDraining),
    shutDown: action(actions.shutDown),
  },
  delays: {
    pollInterval: delay((_, { env }) => Math.max(MIN_POLL_INTERVAL_MS, env.parameters.pollIntervalMs)),
  },
});

// The id and the names of states and delays are part of the trace: don't rename them.
const config: ConfigOf<typeof workerSetup> = {
  id: 'raft-worker',
  context: { ...NEW_WORKER, outbox: [] },
  initial: 'off',
  on: {
    reply: { actions: 'handleReply' },
    'timer.answer': { actions: 'handleTimeout' },
    'timer.again': { actions: 'retryRequest' },
    leaveRequested: { actions: 'startDraining' },
  },
  states: {
    // A new worker leaves `resting` at once: `boot` has chosen the next state.
    off: { on: { boot: { target: 'resting', actions: 'boot', description: 'starts up' } } },
    resting: {
      description: 'There was no job or no answer. It will poll again in a moment.',
      on: { leaveRequested: { target: 'gone', description: 'is removed', meta: { isRare: true } } },
      always: [
        { guard: 'shouldAsk', target: 'asking', description: 'asks for a job' },
        { guard: 'shouldRegister', target: 'registering', description: 'needs a session' },
      ],
      after: { pollInterval: { actions: 'stopResting' } },
    },
    registering: {
      description: 'It opens a session, so that the cluster can recognise repeated requests.',
      meta: { showIf: ({ delivery }) => delivery === 'exactlyOnce' },
      entry: 'openSession',
      always: [
        { guard: 'shouldAsk', target: 'asking', description: 'gets a session' },
        { guard: 'shouldLeave', target: 'gone', description: 'is removed', meta: { isRare: true } },
      ],
    },
    asking: {
      description: 'It is asking the cluster for a job.',
      entry: 'requestJob',
      always: [
        { guard: 'shouldWork', target: 'working', description: 'gets a job' },
        { guard: 'shouldRest', target: 'resting', description: 'gets no job' },
        { guard: 'shouldRegister', target: 'registering', description: 'needs a session', meta: { isRare: true } },
        { guard: 'shouldLeave', target: 'gone', description: 'is removed', meta: { isRare: true } },
      ],
    },
    working: {
      description: 'It is working on a job.',
      entry: 'startWork',
      on: { 'timer.work': { actions: 'finishWork' } },
      always: { guard: 'shouldReport', target: 'settling', description: 'succeeds or fails' },
    },
    settling: {
      description: 'It is telling the cluster whether the job is done or failed.',
      entry: 'reportResult',
      always: [
        { guard: 'shouldAsk', target: 'asking', description: 'asks for the next job' },
        { guard: 'shouldRegister', target: 'registering', description: 'needs a session', meta: { isRare: true } },
        { guard: 'shouldLeave', target: 'gone', description: 'is removed', meta: { isRare: true } },
      ],
    },
    gone: { description: 'It has finished its job and leaves.', entry: 'shutDown' },
  },
};

/** A worker of the replicated queue: it gets a job, works on it and reports the result, one job at a time. */
export const workerMachine = workerSetup.createMachine(config);

/** A worker as a process. Its disk keeps its request numbers and its session, but not its job. */
export const raftWorker = machineProcess<RaftWorker>({
  machine: workerMachine,
  getIdCounters: ({ asker }) => getRequestCounter(asker),
  keyFacts: ({ asker, held, succeeded, failed }) => ({
    Job: held?.jobId,
    Delivery: held?.receiveCount,
    'Asks first': asker.preferred,
    'Jobs done': succeeded,
    Failures: failed,
  }),
});
