import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { hasWork } from '../parameters.ts';
import * as actions from './app.actions.ts';
import { type AppData, type AppSpec, getCurrentLine, NEW_APP } from './app.ts';
import * as triggers from './appTriggers.actions.ts';

const { types, guard, action, on } = typedMachine<AppSpec>();

const isAtWork = (app: AppData): boolean => getCurrentLine(app).kind === 'work';

const appSetup = setup({
  types,
  guards: {
    isAwaited: on('connected', 'result', 'blocked', 'error', 'queueReply', 'stored').guard(actions.isAwaited),
    isDisconnected: on('error').guard((app, event) => actions.isAwaited(app, event) && event.message.code === '08003'),
    isBetweenPasses: guard(({ lineIndex }) => lineIndex === undefined),
    isBlocked: guard(({ blockedBy }) => blockedBy !== undefined),
    isAtWork: guard(isAtWork),
    isStepped: guard(({ queuedSteps }) => queuedSteps > 0),
    isSteppedToWork: guard((app) => app.queuedSteps > 0 && isAtWork(app)),
    hasInput: guard(triggers.hasInput),
    isSlotDue: guard(triggers.isSlotDue),
  },
  actions: {
    boot: on('boot').action(actions.boot),
    connect: action(actions.connect),
    acceptSession: on('connected').action(actions.acceptSession),
    close: action(actions.close),
    retransmit: action(actions.retransmit),
    rest: action(actions.rest),
    queueStep: action(actions.queueStep),
    takeStep: action(actions.takeStep),
    ignoreStep: action(actions.ignoreStep),
    startWork: action(actions.startWork),
    sendRequest: action(actions.sendRequest),
    noteLock: on('blocked').action(actions.noteLock),
    finishLine: on('result', 'queueReply', 'stored').action(actions.finishLine),
    restartProgram: on('error').action(actions.restartProgram),
    takeInput: action(triggers.takeInput),
    addLike: action(triggers.addLike),
    acceptUpload: on('submit').action(triggers.acceptUpload),
    confirmUpload: action(triggers.confirmUpload),
    scheduleSlot: action(triggers.scheduleSlot),
    startSlot: action(triggers.startSlot),
    scheduleStart: action(triggers.scheduleStart),
    startOwnJob: action(triggers.startOwnJob),
  },
});

const RARE = { isRare: true } as const;
const WITH_WORK = { showIf: hasWork };

const FINISH_LINE = {
  guard: 'isAwaited',
  target: 'ready',
  actions: 'finishLine',
  description: 'gets the answer',
} as const;
const START_WORK = { target: 'working', description: 'starts the work', meta: WITH_WORK } as const;
const RUN_LINE = { target: 'waiting', description: 'runs a line' } as const;
const STOP = { target: 'stopped', description: 'closes its connection', meta: RARE } as const;

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof appSetup> = {
  id: 'app',
  context: { ...NEW_APP, outbox: [] },
  initial: 'off',
  on: {
    submit: { actions: 'acceptUpload' },
    'command.like': { actions: 'addLike' },
    'command.step': [{ guard: 'isBlocked', actions: 'ignoreStep' }, { actions: 'queueStep' }],
    'timer.retransmit': { actions: 'retransmit' },
  },
  states: {
    off: { on: { boot: { target: 'connecting', actions: 'boot', description: 'starts up' } } },
    connecting: {
      description: 'Opens a connection to the database.',
      entry: 'connect',
      on: {
        connected: { guard: 'isAwaited', target: 'ready', actions: 'acceptSession', description: 'is connected' },
        leaveRequested: STOP,
      },
    },
    idle: {
      description: 'Does nothing until its program is started.',
      entry: ['scheduleSlot', 'scheduleStart'],
      always: { guard: 'hasInput', target: 'ready', actions: 'takeInput', description: 'starts its program' },
      on: {
        'timer.slot': [
          { guard: 'isSlotDue', target: 'ready', actions: 'startSlot', description: 'starts its program' },
          { actions: 'scheduleSlot' },
        ],
        'timer.start': { target: 'ready', actions: 'startOwnJob', description: 'starts its program' },
        'command.step': { actions: 'ignoreStep' },
        leaveRequested: STOP,
      },
    },
    ready: {
      description: 'Is about to run the next line of its program.',
      entry: 'rest',
      always: [
        { guard: 'isBetweenPasses', target: 'idle', description: 'has no line to run' },
        { ...START_WORK, guard: 'isSteppedToWork', actions: 'takeStep' },
        { ...RUN_LINE, guard: 'isStepped', actions: 'takeStep' },
      ],
      on: { 'timer.rest': [{ ...START_WORK, guard: 'isAtWork' }, RUN_LINE], leaveRequested: STOP },
    },
    waiting: {
      description: 'Waits for an answer. Another app’s unfinished write can hold it up.',
      entry: 'sendRequest',
      on: {
        result: { ...FINISH_LINE, actions: ['confirmUpload', 'finishLine'] },
        queueReply: FINISH_LINE,
        stored: FINISH_LINE,
        blocked: { guard: 'isAwaited', actions: 'noteLock' },
        error: [
          {
            guard: 'isDisconnected',
            target: 'connecting',
            actions: 'restartProgram',
            description: 'has lost its connection',
          },
          {
            guard: 'isAwaited',
            target: 'ready',
            actions: 'restartProgram',
            description: 'gets error 40001',
            meta: RARE,
          },
        ],
        leaveRequested: STOP,
      },
    },
    working: {
      description: 'Works outside the database, which can’t undo that work.',
      meta: WITH_WORK,
      entry: 'startWork',
      on: { 'timer.work': { target: 'waiting', description: 'saves the result' }, leaveRequested: STOP },
    },
    stopped: { description: 'Has closed its connection.', entry: 'close' },
  },
};

/** Runs a program line by line. The apps, the web app, the relay and the worker differ only in their programs. */
export const appMachine = appSetup.createMachine(config);

export const app = machineProcess<AppData>({
  machine: appMachine,
  // A like that reused an id would be taken for a retry.
  getIdCounters: ({ likes: { lastId } }): AppSpec['disk'] => ({ ...NEW_APP.likes, lastId }),
  inspect: ({ program, lineIndex, variables, pending, blockedBy, uploadQueue }, state) => ({
    state,
    program,
    lineIndex,
    variables,
    request: pending?.message,
    blockedBy,
    waitingUploads: uploadQueue.size,
  }),
  keyFacts: ({ program, lineIndex, variables, blockedBy }) => ({
    Line: lineIndex === undefined ? undefined : lineIndex + 1,
    ...(program.startsWith('count.') ? { 'Likes read': variables.counter?.likes } : { Job: variables.itemId }),
    'Blocked by': blockedBy,
  }),
});
