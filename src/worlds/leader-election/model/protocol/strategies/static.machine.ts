import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { getNumber } from '../addresses.ts';
import {
  coordinatorSetup,
  createCoordinatorProcess,
  JOB_LIST_TRANSITIONS,
  LEADER_TRANSITIONS,
} from '../coordinator.setup.ts';
import { NEW_COORDINATOR } from '../coordinator.ts';
import type { CoordinatorSpec } from '../specs.ts';
import type { ElectionStrategy } from '../types.ts';

/*
 * No election: coordinator 1 leads because a configuration file says so, and no other ever does.
 */

const { guard } = typedMachine<CoordinatorSpec>();

const staticSetup = coordinatorSetup.extend({
  guards: {
    isConfiguredLeader: guard((_, { env }) => getNumber(env.address) === 1),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof staticSetup> = {
  id: 'coordinator-static',
  context: { ...NEW_COORDINATOR, outbox: [] },
  initial: 'off',
  on: JOB_LIST_TRANSITIONS,
  states: {
    off: {
      on: {
        boot: [
          {
            guard: 'isConfiguredLeader',
            target: 'leading',
            actions: ['boot', 'takeFirstToken'],
            description: 'starts up as leader',
          },
          { target: 'standingBy', actions: 'boot', description: 'starts up' },
        ],
      },
    },
    standingBy: {
      description: 'It is not the configured leader, so it never leads.',
      meta: { label: 'standby' },
      entry: 'becomeStandby',
    },
    leading: {
      description: 'It is the configured leader, and assigns jobs.',
      meta: { label: 'leader' },
      entry: ['becomeLeader', 'scheduleRound', 'fetchJobs'],
      on: {
        ...LEADER_TRANSITIONS,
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

export const staticLeader: ElectionStrategy = {
  id: 'static',
  coordinator: createCoordinatorProcess(staticSetup.createMachine(config)),
};
