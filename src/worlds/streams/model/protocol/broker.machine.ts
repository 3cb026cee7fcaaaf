import { setup } from 'xstate';
import { sumBy } from '#common/utils/math.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './broker.actions.ts';
import { type BrokerData, type BrokerSpec, EMPTY_TOPICS } from './broker.ts';

const { types, action, on } = typedMachine<BrokerSpec>();

const brokerSetup = setup({
  types,
  actions: {
    boot: on('boot').action(actions.boot),
    append: on('submit').action(actions.append),
    forward: on('forward').action(actions.forward),
    fetch: on('fetch').action(actions.fetch),
    endFetchWait: on('timer.fetchWait').action(actions.endFetchWait),
    scheduleRetention: action(actions.scheduleRetention),
    expireRecords: action(actions.expireRecords),
  },
});

const config: ConfigOf<typeof brokerSetup> = {
  id: 'streams-broker',
  context: { topics: EMPTY_TOPICS, waiting: [], outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'open', actions: ['boot', 'scheduleRetention'], description: 'starts up' } } },
    open: {
      description: 'Appends records to the logs, and sends copies to the consumers.',
      on: {
        submit: { actions: 'append' },
        forward: { actions: 'forward' },
        fetch: { actions: 'fetch' },
        'timer.fetchWait': { actions: 'endFetchWait' },
        'timer.retention': { actions: ['expireRecords', 'scheduleRetention'] },
        parameterChanged: { actions: 'scheduleRetention' },
      },
    },
  },
};

/** Keeps the logs. Reading deletes nothing. */
export const brokerMachine = brokerSetup.createMachine(config);

export const broker = machineProcess<BrokerData>({
  machine: brokerMachine,
  inspect: ({ topics: { logs, retryLog, deadLetters } }) => ({
    logs: Object.entries(logs).map(([partition, log]) => ({
      partition: Number(partition),
      start: log.firstIndex,
      end: log.endIndex,
    })),
    retries: retryLog.size,
    deadLetters: deadLetters.size,
  }),
  keyFacts: ({ topics: { appended, logs, retryLog, deadLetters } }) => ({
    Appended: appended.size,
    'Still in the logs': sumBy(Object.values(logs), (log) => log.size),
    Retries: retryLog.size,
    'Dead letters': deadLetters.size,
  }),
});
