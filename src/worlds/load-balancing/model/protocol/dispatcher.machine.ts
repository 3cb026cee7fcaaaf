import { setup } from 'xstate';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './dispatcher.actions.ts';
import { type DispatcherData, type DispatcherSpec, NEW_DISPATCHER } from './dispatcher.ts';
import * as keepalive from './keepalive.actions.ts';
import * as routing from './routing.actions.ts';

const { types, action, on } = typedMachine<DispatcherSpec>();

const dispatcherSetup = setup({
  types,
  actions: {
    boot: action(actions.boot),
    applySettings: on('parameterChanged').action(actions.applySettings),
    handleUpload: on('upload').action(actions.handleUpload),
    handleFinished: on('finished').action(actions.handleFinished),
    reassignStolenJobs: on('moved').action(actions.reassignStolenJobs),
    assignJob: on('command.assign').action(actions.assignJob),
    countTimeout: on('timer.reply').action(actions.countTimeout),
    halfOpenBreaker: on('timer.breaker').action(actions.halfOpenBreaker),
    sendHealthCheck: action(actions.sendHealthCheck),
    passHealthCheck: on('well').action(actions.passHealthCheck),
    failHealthCheck: on('timer.late').action(actions.failHealthCheck),
    autoscale: action(actions.autoscale),
    startRoutingDelay: on('workerStopping').action(routing.startRoutingDelay),
    endRoutingDelay: on('timer.routing').action(routing.endRoutingDelay),
    register: on('workerStarted').action(routing.register),
    failConnections: on('connectionsClosed').action(actions.failConnections),
    handleLostConnections: on('connectionsLost').action(keepalive.handleLostConnections),
    expireConnection: on('timer.keepalive').action(keepalive.expireConnection),
    markWorkerReady: on('ready').action(actions.markWorkerReady),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof dispatcherSetup> = {
  id: 'dispatcher',
  context: { ...NEW_DISPATCHER, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'dispatching', actions: 'boot', description: 'starts up' } } },
    dispatching: {
      description: 'Sends each job to a worker.',
      on: {
        upload: { actions: 'handleUpload' },
        finished: { actions: 'handleFinished' },
        moved: { actions: 'reassignStolenJobs' },
        well: { actions: 'passHealthCheck' },
        ready: { actions: 'markWorkerReady' },
        workerStopping: { actions: 'startRoutingDelay' },
        workerStarted: { actions: 'register' },
        connectionsClosed: { actions: 'failConnections' },
        connectionsLost: { actions: 'handleLostConnections' },
        'timer.keepalive': { actions: 'expireConnection' },
        'timer.routing': { actions: 'endRoutingDelay' },
        'timer.late': { actions: 'failHealthCheck' },
        'timer.check': { actions: 'sendHealthCheck' },
        'timer.reply': { actions: 'countTimeout' },
        'timer.breaker': { actions: 'halfOpenBreaker' },
        'timer.scale': { actions: 'autoscale' },
        'command.assign': { actions: 'assignJob' },
        parameterChanged: { actions: 'applySettings' },
      },
    },
  },
};

/** The load balancer. It admits jobs, picks their workers, and runs the breakers, the health checks and the autoscaler. */
export const dispatcherMachine = dispatcherSetup.createMachine(config);

export const dispatcher = machineProcess<DispatcherData>({
  machine: dispatcherMachine,
  inspect: ({ unfinished, waiting, outside, open }) => ({
    unfinished: [...unfinished],
    waiting: [...waiting].map(({ id }) => id),
    outside: [...outside].map(({ id }) => id),
    open: open.size,
  }),
  keyFacts: ({ open, waiting, outside, last }) => ({
    'Unfinished jobs': open.size,
    'Without a worker': waiting.size,
    'Waiting outside': outside.size,
    'Last picked': last === 0 ? undefined : createAddress('worker', last),
  }),
});
