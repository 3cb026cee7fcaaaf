import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { getNumber } from '../addresses.ts';
import { createCoordinatorProcess, JOB_LIST_TRANSITIONS, LEADER_TRANSITIONS, peerSetup } from '../coordinator.setup.ts';
import { NEW_COORDINATOR } from '../coordinator.ts';
import type { CoordinatorSpec } from '../specs.ts';
import type { ElectionStrategy } from '../types.ts';
import * as actions from './bully.actions.ts';

/*
 * The bully algorithm (Garcia-Molina, "Elections in a Distributed Computing System", 1982): the highest number that can
 * be reached wins. Messages: `election`, `answer`, `victory` (called Coordinator in the paper). It assumes that silence
 * means a crash. In a partition each side has its own winner.
 */

const { guard, action, on } = typedMachine<CoordinatorSpec>();
const onLeaderMessage = on('victory', 'heartbeat');

const bullySetup = peerSetup.extend({
  guards: {
    isRestart: on('boot').guard((_, { disk }) => disk !== undefined),
    hasHighestNumber: guard((_, { env }) => getNumber(env.address) >= env.parameters.coordinators),
    isFromLowerNumber: onLeaderMessage.guard((_, { from, env }) => getNumber(from) < getNumber(env.address)),
    isAnswered: guard((coordinator) => coordinator.isAnswered),
  },
  actions: {
    watchHighestNumber: action(actions.watchHighestNumber),
    awaitLeader: action(actions.awaitLeader),
    watchSender: onLeaderMessage.action(actions.watchSender),
    followSender: onLeaderMessage.action(actions.followSender),
    startElection: action(actions.startElection),
    awaitVictory: action(actions.awaitVictory),
    endElection: action(actions.endElection),
    answerElection: on('election').action(actions.answerElection),
    broadcastVictory: action(actions.broadcastVictory),
    replyWithVictory: on('election', 'victory', 'heartbeat').action(actions.replyWithVictory),
    outbidToken: action(actions.outbidToken),
  },
});

// A `victory` and a `heartbeat` both say that their sender leads. A higher number is accepted; a lower one is overruled.
type OnLeaderMessage = NonNullable<ConfigOf<typeof bullySetup>['on']>['victory' | 'heartbeat'];

const STANDBY_ON_LEADER_MESSAGE = [
  { guard: 'isFromLowerNumber', target: 'campaigning', actions: 'recordToken', description: 'outranks the leader' },
  { actions: ['recordToken', 'endElection', 'stopHeartbeats', 'followSender'] },
] satisfies OnLeaderMessage;

const CANDIDATE_ON_LEADER_MESSAGE = [
  { guard: 'isFromLowerNumber', actions: 'recordToken' },
  {
    target: 'standingBy',
    actions: ['recordToken', 'endElection', 'stopHeartbeats', 'followSender'],
    description: 'hears a higher leader',
  },
] satisfies OnLeaderMessage;

const LEADER_ON_LEADER_MESSAGE = [
  { guard: 'isFromLowerNumber', actions: ['recordToken', 'outbidToken', 'replyWithVictory'] },
  {
    target: 'standingBy',
    actions: ['recordToken', 'endElection', 'stopHeartbeats', 'watchSender', 'stepDownForOtherLeader'],
    description: 'hears a higher leader',
  },
] satisfies OnLeaderMessage;

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof bullySetup> = {
  id: 'coordinator-bully',
  context: { ...NEW_COORDINATOR, outbox: [] },
  initial: 'off',
  on: JOB_LIST_TRANSITIONS,
  states: {
    off: {
      on: {
        boot: [
          {
            guard: 'isRestart',
            target: 'campaigning',
            actions: ['boot', 'recordFirstToken'],
            description: 'starts up again',
            meta: { isRare: true },
          },
          {
            guard: 'hasHighestNumber',
            target: 'leading',
            actions: ['boot', 'recordFirstToken', 'takeFirstToken'],
            description: 'starts up as leader',
          },
          {
            target: 'standingBy',
            actions: ['boot', 'recordFirstToken', 'watchHighestNumber'],
            description: 'starts up',
          },
        ],
      },
    },
    standingBy: {
      description: 'It listens for the leader’s heartbeats. If it hears none for too long, it holds an election.',
      meta: { label: 'standby' },
      entry: ['becomeStandby', 'awaitLeader'],
      on: {
        'timer.suspicion': { target: 'campaigning', actions: 'suspectLeader', description: 'hears no heartbeat' },
        election: { target: 'campaigning', actions: 'answerElection', description: 'hears of an election' },
        victory: STANDBY_ON_LEADER_MESSAGE,
        heartbeat: STANDBY_ON_LEADER_MESSAGE,
        'command.elect': {
          target: 'campaigning',
          actions: 'suspectLeader',
          description: 'is told to try',
          meta: { isRare: true },
        },
      },
    },
    campaigning: {
      description: 'It has asked all higher numbers whether they are there, and waits for an answer.',
      meta: { label: 'candidate' },
      entry: ['becomeCandidate', 'startElection'],
      on: {
        answer: { actions: 'awaitVictory' },
        'timer.answer': [
          {
            guard: 'isAnswered',
            target: 'campaigning',
            reenter: true,
            description: 'times out, asks again',
            meta: { isRare: true },
          },
          { target: 'leading', actions: 'takeNextToken', description: 'hears no higher number' },
        ],
        election: { actions: 'answerElection' },
        victory: CANDIDATE_ON_LEADER_MESSAGE,
        heartbeat: CANDIDATE_ON_LEADER_MESSAGE,
      },
    },
    leading: {
      description: 'It thinks that it leads: it assigns jobs, and sends heartbeats.',
      meta: { label: 'leader' },
      entry: [
        'becomeLeader',
        'scheduleRound',
        'fetchJobs',
        'endElection',
        'broadcastVictory',
        'stopWatching',
        'broadcastHeartbeat',
      ],
      on: {
        ...LEADER_TRANSITIONS,
        'timer.beat': { actions: 'broadcastHeartbeat' },
        election: { actions: ['answerElection', 'replyWithVictory'] },
        victory: LEADER_ON_LEADER_MESSAGE,
        heartbeat: LEADER_ON_LEADER_MESSAGE,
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

export const bully: ElectionStrategy = {
  id: 'bully',
  coordinator: createCoordinatorProcess(bullySetup.createMachine(config)),
};
