import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { createCoordinatorProcess, JOB_LIST_TRANSITIONS, LEADER_TRANSITIONS, peerSetup } from '../coordinator.setup.ts';
import { NEW_COORDINATOR } from '../coordinator.ts';
import type { CoordinatorSpec } from '../specs.ts';
import type { ElectionStrategy } from '../types.ts';
import * as actions from './heartbeat.actions.ts';

/*
 * Nearly everyone's first attempt: the leader sends heartbeats, and a coordinator that hears none for long enough takes over,
 * without asking anyone. It works as long as silence means a crash.
 */

const { action, on } = typedMachine<CoordinatorSpec>();

const heartbeatSetup = peerSetup.extend({
  guards: {
    isFirstLeader: on('boot').guard(actions.isFirstLeader),
    isFromReplacedLeader: on('heartbeat').guard(({ highestToken }, { message }) => message.token < highestToken),
    outranksSender: on('heartbeat').guard(actions.outranksSender),
    isHigherToken: on('heartbeat').guard(({ token = 0 }, { message }) => message.token > token),
  },
  actions: {
    watchFirstLeader: on('boot').action(actions.watchFirstLeader),
    awaitLeader: action(actions.awaitLeader),
    watchSender: on('heartbeat').action(actions.watchSender),
    followSender: on('heartbeat').action(actions.followSender),
    clearSuspicion: on('heartbeat').action(actions.clearSuspicion),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof heartbeatSetup> = {
  id: 'coordinator-heartbeat',
  context: { ...NEW_COORDINATOR, outbox: [] },
  initial: 'off',
  on: JOB_LIST_TRANSITIONS,
  states: {
    off: {
      on: {
        boot: [
          {
            guard: 'isFirstLeader',
            target: 'leading',
            actions: ['boot', 'recordFirstToken', 'takeFirstToken'],
            description: 'starts up as leader',
          },
          { target: 'standingBy', actions: ['boot', 'recordFirstToken', 'watchFirstLeader'], description: 'starts up' },
        ],
      },
    },
    standingBy: {
      description: 'It listens for the leader’s heartbeats. If it hears none for too long, it leads.',
      meta: { label: 'standby' },
      entry: ['becomeStandby', 'awaitLeader'],
      on: {
        heartbeat: [{ guard: 'isFromReplacedLeader' }, { actions: ['recordToken', 'followSender'] }],
        'timer.suspicion': {
          target: 'leading',
          actions: ['suspectLeader', 'takeNextToken'],
          description: 'hears no heartbeat',
        },
        'command.elect': {
          target: 'leading',
          actions: ['suspectLeader', 'takeNextToken'],
          description: 'is told to lead',
          meta: { isRare: true },
        },
      },
    },
    leading: {
      description: 'It thinks that it leads: it assigns jobs, and sends heartbeats.',
      meta: { label: 'leader' },
      entry: ['becomeLeader', 'scheduleRound', 'fetchJobs', 'stopWatching', 'broadcastHeartbeat'],
      on: {
        ...LEADER_TRANSITIONS,
        'timer.beat': { actions: 'broadcastHeartbeat' },
        heartbeat: [
          { guard: 'outranksSender', actions: ['recordToken', 'clearSuspicion'] },
          {
            guard: 'isHigherToken',
            target: 'standingBy',
            actions: ['recordToken', 'stopHeartbeats', 'watchSender', 'stepDownForHigherToken'],
            description: 'sees a higher fencing token',
            meta: { showIf: (params) => params.tokenRisesAtGrant },
          },
          {
            target: 'standingBy',
            actions: ['recordToken', 'stopHeartbeats', 'watchSender', 'stepDownForOtherLeader'],
            description: 'yields to a lower number',
          },
        ],
        'command.stop': {
          target: 'standingBy',
          actions: 'stepDownForShutdown',
          description: 'is shut down',
          meta: { isRare: true },
        },
      },
    },
  },
};

export const heartbeat: ElectionStrategy = {
  id: 'heartbeat',
  coordinator: createCoordinatorProcess(heartbeatSetup.createMachine(config)),
};
