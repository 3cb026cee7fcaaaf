import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import {
  createCoordinatorProcess,
  JOB_LIST_TRANSITIONS,
  LEADER_TRANSITIONS,
  LOCK_HOLDER_TRANSITIONS,
  lockClientSetup,
} from '../coordinator.setup.ts';
import { NEW_COORDINATOR } from '../coordinator.ts';
import type { CoordinatorSpec } from '../specs.ts';
import type { ElectionStrategy } from '../types.ts';
import * as actions from './session.actions.ts';

/*
 * ZooKeeper's recipe for leader election. Each candidate creates an ephemeral sequential node. The lowest number leads, and every
 * other candidate watches the next lower one, so that one crash notifies only one. A session lasts as long as its pings are
 * answered. A client that gets no answer for two thirds of the timeout has to assume that it is disconnected.
 */

const { guard, action, on } = typedMachine<CoordinatorSpec>();
const onPosition = on('standing', 'pong');

const sessionSetup = lockClientSetup.extend({
  guards: {
    hasNoNode: guard(({ node }) => node === undefined),
    isSessionGone: onPosition.guard(actions.isSessionGone),
    isNotFirst: onPosition.guard(actions.isNotFirst),
    mayLead: onPosition.guard(actions.mayLead),
  },
  actions: {
    scheduleFirstPing: action(actions.scheduleFirstPing),
    pingOrJoin: action(actions.pingOrJoin),
    fetchPosition: action(actions.fetchPosition),
    updatePosition: onPosition.action(actions.updatePosition),
    takeNodeToken: onPosition.action(actions.takeNodeToken),
    resetSession: action(actions.resetSession),
    closeSession: action(actions.closeSession),
  },
});

// `standing` and `pong` mostly have the same effect, so they share these transitions.
type Transition = NonNullable<ConfigOf<typeof sessionSetup>['on']>['standing' | 'pong'];

const LEAD = {
  guard: 'mayLead',
  target: 'leading',
  actions: ['updatePosition', 'takeNodeToken'],
  description: 'has the lowest number',
} satisfies Transition;

const LOSE_SESSION = {
  guard: 'isSessionGone',
  target: 'standingBy',
  actions: 'resetSession',
  description: 'has lost its session',
} satisfies Transition;

const LOSE_SESSION_AS_LEADER = { ...LOSE_SESSION, actions: ['resetSession', 'stepDownAfterLoss'] } satisfies Transition;

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof sessionSetup> = {
  id: 'coordinator-session',
  context: { ...NEW_COORDINATOR, outbox: [] },
  initial: 'off',
  on: {
    ...JOB_LIST_TRANSITIONS,
    'timer.deadline': { actions: 'expireRequest' },
    'timer.ping': { actions: 'pingOrJoin' },
    'command.elect': { actions: 'pingOrJoin' },
    'command.stop': { actions: 'closeSession' },
    watchFired: { actions: 'fetchPosition' },
    standing: [{ guard: 'isSessionGone', actions: 'resetSession' }, { actions: 'updatePosition' }],
    pong: [{ guard: 'isSessionGone', actions: 'resetSession' }, { actions: 'updatePosition' }],
  },
  states: {
    off: { on: { boot: { target: 'standingBy', actions: ['boot', 'scheduleFirstPing'], description: 'starts up' } } },
    standingBy: {
      description: 'It has a sequence number, and waits until the coordinator that it watches is gone.',
      meta: { label: 'standby' },
      entry: 'becomeStandby',
      on: {
        'timer.ping': {
          guard: 'hasNoNode',
          target: 'campaigning',
          actions: 'pingOrJoin',
          description: 'opens a session',
        },
        'command.elect': {
          guard: 'hasNoNode',
          target: 'campaigning',
          actions: 'pingOrJoin',
          description: 'is told to try',
          meta: { isRare: true },
        },
        standing: LEAD,
        pong: LEAD,
      },
    },
    campaigning: {
      description: 'It has asked for a sequence number, and waits for the answer.',
      meta: { label: 'candidate' },
      entry: 'becomeCandidate',
      on: {
        standing: [
          LEAD,
          { guard: 'isNotFirst', target: 'standingBy', actions: 'updatePosition', description: 'has to wait its turn' },
          { ...LOSE_SESSION, meta: { isRare: true } },
        ],
        // It pings here only after a `look` has found its node from before a restart.
        pong: [LEAD, { ...LOSE_SESSION, meta: { isRare: true } }],
      },
    },
    leading: {
      description: 'It has the lowest sequence number: it assigns jobs, and keeps its session alive.',
      meta: { label: 'leader' },
      entry: ['becomeLeader', 'scheduleRound', 'fetchJobs'],
      on: {
        ...LEADER_TRANSITIONS,
        ...LOCK_HOLDER_TRANSITIONS,
        standing: LOSE_SESSION_AS_LEADER,
        pong: LOSE_SESSION_AS_LEADER,
        'command.stop': {
          target: 'standingBy',
          actions: ['closeSession', 'stepDownForShutdown'],
          description: 'is shut down',
          meta: { isRare: true },
        },
      },
    },
    steppedDown: {
      description: 'It has not heard from the lock service for too long, so it has stepped down.',
      meta: { label: 'stepped down', showIf: (params) => params.leaderStopsAtDeadline },
      entry: 'becomeSteppedDown',
      on: {
        standing: [LEAD, LOSE_SESSION],
        pong: [
          LEAD,
          LOSE_SESSION,
          // Its session had run out, and a delayed `join` has opened a new one.
          {
            guard: 'isNotFirst',
            target: 'standingBy',
            actions: 'updatePosition',
            description: 'is no longer first',
            meta: { isRare: true },
          },
        ],
      },
    },
  },
};

export const session: ElectionStrategy = {
  id: 'session',
  coordinator: createCoordinatorProcess(sessionSetup.createMachine(config)),
};
