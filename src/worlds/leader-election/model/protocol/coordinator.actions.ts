import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { cancelTimer, type Event, NEW_COORDINATOR, note, type Result } from './coordinator.ts';
import type { CoordinatorSpec } from './specs.ts';
import type { Coordinator, EndOfLeadership } from './types.ts';

/*
 * Booting and changing roles, for all strategies.
 */

/** Request numbers start from the clock, so that replies to requests from before a crash are ignored. */
export function boot(_: Coordinator, { disk, env }: EventOf<CoordinatorSpec, 'boot'>): Result {
  return { data: { ...NEW_COORDINATOR, highestToken: disk?.highestToken ?? 0, nextNumber: 1 + env.elapsedMicros } };
}

/** For a leader that is configured, not elected. */
export function takeFirstToken(_: Coordinator, { env }: Event): Result {
  return { data: { token: env.parameters.firstToken } };
}

export function becomeStandby(): Result {
  return { data: { role: 'standingBy' } };
}

export function becomeCandidate(): Result {
  return { data: { role: 'campaigning' }, effects: [note({ kind: 'campaigned' })] };
}

export function becomeLeader(coordinator: Coordinator, { env }: Event): Result {
  const token = coordinator.token!;
  return {
    data: { role: 'leading', isLeading: true, lastLedToken: token, leader: env.address, round: undefined },
    effects: [note({ kind: 'leadershipBegan', token })],
  };
}

export function becomeSteppedDown(): Result {
  return { data: { role: 'steppedDown' } };
}

/** Drops the round that it was preparing. Writes that it has sent are still in flight. */
export function stepDown(coordinator: Coordinator, { env }: Event, because: EndOfLeadership): Result {
  const leader = coordinator.leader === env.address ? undefined : coordinator.leader;
  return {
    data: { isLeading: false, isStoppedByRule: false, lastEnd: because, leader, round: undefined, writing: [] },
    effects: [
      note({ kind: 'leadershipEnded', token: coordinator.lastLedToken, because }),
      cancelTimer('round'),
      cancelTimer('prepare'),
      cancelTimer('list'),
    ],
  };
}
