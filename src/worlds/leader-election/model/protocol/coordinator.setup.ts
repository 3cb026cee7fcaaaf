import { type AnyStateMachine, setup } from 'xstate';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { type MachineProcess, machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as roles from './coordinator.actions.ts';
import * as heartbeats from './heartbeats.actions.ts';
import { expireRequest, mustStepDown, mustStepDownLate } from './requests.ts';
import * as rounds from './rounds.actions.ts';
import type { CoordinatorSpec } from './specs.ts';
import type { Coordinator, EndOfLeadership } from './types.ts';

/*
 * What the coordinator's machines share. Each strategy extends one of these setups, and decides when a coordinator leads. The
 * work of a leader is always the same.
 */

const { types, action, on } = typedMachine<CoordinatorSpec>();

const stepDownBecause = (because: EndOfLeadership) =>
  action((coordinator, event) => roles.stepDown(coordinator, event, because));

export const coordinatorSetup = setup({
  types,
  guards: {
    isFencedOff: on('written').guard(rounds.isFencedOff),
  },
  actions: {
    boot: on('boot').action(roles.boot),
    takeFirstToken: action(roles.takeFirstToken),
    becomeStandby: action(roles.becomeStandby),
    becomeCandidate: action(roles.becomeCandidate),
    becomeLeader: action(roles.becomeLeader),
    becomeSteppedDown: action(roles.becomeSteppedDown),
    // Every transition out of `leading` ends with one of these. An exit action would not know the reason.
    stepDownAtDeadline: stepDownBecause('deadline'),
    stepDownByRule: stepDownBecause('rule'),
    stepDownAfterLoss: stepDownBecause('lost'),
    stepDownForShutdown: stepDownBecause('released'),
    stepDownForHigherToken: stepDownBecause('higherToken'),
    stepDownForOtherLeader: stepDownBecause('learned'),
    addJob: on('jobAdded').action(rounds.addJob),
    removeJob: on('jobGone').action(rounds.removeJob),
    replaceJobs: on('listed').action(rounds.replaceJobs),
    fetchJobs: action(rounds.fetchJobs),
    scheduleRound: action(rounds.scheduleRound),
    startRound: action(rounds.startRound),
    writeAssignments: action(rounds.writeAssignments),
    finishWrite: on('written').action(rounds.finishWrite),
  },
});

/** For the strategies with a lock service. */
export const lockClientSetup = coordinatorSetup.extend({
  guards: {
    mustStepDown: on('timer.deadline').guard(mustStepDown),
    mustStepDownLate: on('parameterChanged').guard(mustStepDownLate),
    isCheckFailed: on('checked').guard(rounds.isCheckFailed),
  },
  actions: {
    expireRequest: on('timer.deadline').action(expireRequest),
    finishCheck: on('checked').action(rounds.finishCheck),
  },
});

/** For the strategies in which coordinators watch each other's heartbeats. */
export const peerSetup = coordinatorSetup.extend({
  actions: {
    recordFirstToken: action(heartbeats.recordFirstToken),
    recordToken: on('heartbeat', 'victory').action(heartbeats.recordToken),
    takeNextToken: action(heartbeats.takeNextToken),
    broadcastHeartbeat: action(heartbeats.broadcastHeartbeat),
    stopHeartbeats: action(heartbeats.stopHeartbeats),
    suspectLeader: action(heartbeats.suspectLeader),
    stopWatching: action(heartbeats.stopWatching),
  },
});

// A spread object isn't checked for unknown keys where it is used, so these are checked here.
type Transitions<Setup extends typeof coordinatorSetup | typeof lockClientSetup> = ConfigOf<Setup>['on'];

/** Every coordinator keeps its job list current, in every state. */
export const JOB_LIST_TRANSITIONS = {
  jobAdded: { actions: 'addJob' },
  jobGone: { actions: 'removeJob' },
  listed: { actions: 'replaceJobs' },
  written: { actions: 'finishWrite' },
} satisfies Transitions<typeof coordinatorSetup>;

/** Every leader assigns jobs in rounds. */
export const LEADER_TRANSITIONS = {
  'timer.list': { actions: 'fetchJobs' },
  'timer.round': { actions: 'startRound' },
  'timer.prepare': { actions: 'writeAssignments' },
  written: {
    guard: 'isFencedOff',
    target: 'standingBy',
    actions: ['finishWrite', 'stepDownForHigherToken'],
    description: 'is refused by storage',
    meta: { isRare: true },
  },
} satisfies Transitions<typeof coordinatorSetup>;

/** A leader with a lock service also has a deadline, and may check its lease before a write. */
export const LOCK_HOLDER_TRANSITIONS = {
  'timer.deadline': {
    guard: 'mustStepDown',
    target: 'steppedDown',
    actions: ['expireRequest', 'stepDownAtDeadline'],
    description: 'can’t renew in time',
    meta: { showIf: (params) => params.leaderStopsAtDeadline },
  },
  parameterChanged: {
    guard: 'mustStepDownLate',
    target: 'steppedDown',
    actions: 'stepDownAtDeadline',
    description: 'is past its deadline',
    meta: { isRare: true },
  },
  checked: [
    {
      guard: 'isCheckFailed',
      target: 'standingBy',
      actions: ['finishCheck', 'stepDownAfterLoss'],
      description: 'finds that it was replaced',
      meta: { isRare: true },
    },
    { actions: 'finishCheck' },
  ],
} satisfies Transitions<typeof lockClientSetup>;

/** The keys appear in the CLI's JSON: don't rename them. */
function inspect(coordinator: Coordinator, state: string): Json {
  const { isLeading, token, leader, leaseEndMicros, lastRenewedMicros, observed, node, detector } = coordinator;
  const { jobs, round, writing, accepted, refused } = coordinator;
  return {
    state,
    isLeading,
    token: token ?? null,
    leader: leader ?? null,
    ...(leaseEndMicros === undefined ? {} : { leaseEndMicros, lastRenewedMicros: lastRenewedMicros ?? null }),
    ...(observed === undefined
      ? {}
      : { seen: { holder: observed.holder ?? null, revision: observed.revision, isExpired: observed.isExpired } }),
    ...(node === undefined ? {} : { place: node }),
    ...(detector.watched === undefined ? {} : { watches: detector.watched, suspects: detector.isSuspected }),
    jobs: jobs.slice(0, 20),
    ...(round === undefined ? {} : { preparing: round.assignments.map(({ jobId }) => jobId) }),
    writing: writing.map(({ jobId }) => jobId),
    accepted,
    refused,
  };
}

/** A coordinator as a process. Its disk keeps the highest token that it has seen. */
export function createCoordinatorProcess(machine: AnyStateMachine): MachineProcess<Coordinator> {
  return machineProcess<Coordinator>({
    machine,
    inspect,
    keyFacts: ({ leader, token, node, jobs, accepted, refused }) => ({
      'Known leader': leader,
      'Fencing token': token,
      ...(node !== undefined && { Number: node }),
      'Jobs to assign': jobs.length,
      'Writes accepted': accepted,
      'Writes refused': refused,
    }),
  });
}
