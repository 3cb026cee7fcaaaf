import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { getNumber } from '../addresses.ts';
import { type Env, type Event, note, type Result } from '../coordinator.ts';
import { followLeader, watchLeader, watchNewLeader } from '../heartbeats.actions.ts';
import type { CoordinatorSpec } from '../specs.ts';
import type { Coordinator } from '../types.ts';

type BootEvent = EventOf<CoordinatorSpec, 'boot'>;
type HeartbeatEvent = EventOf<CoordinatorSpec, 'heartbeat'>;

/** It leads at the start of a run, but not after a restart. */
const FIRST_LEADER: Address = 'coordinator-1';

export function isFirstLeader(_: Coordinator, { disk, env }: BootEvent): boolean {
  return disk === undefined && env.address === FIRST_LEADER;
}

/** Between two leaders the higher token wins, then the lower number. */
export function outranksSender({ token = 0 }: Coordinator, { message, from, env }: HeartbeatEvent): boolean {
  return message.token < token || (message.token === token && getNumber(from) > getNumber(env.address));
}

/** The standbys take over in the order of their numbers, half a heartbeat apart, so that they don't all lead at once. */
function getStaggerMicros(leader: Address | undefined, { address, parameters }: Env): Micros {
  const own = getNumber(address);
  const standbysBefore = own - 1 - (leader !== undefined && getNumber(leader) < own ? 1 : 0);
  return standbysBefore * msToMicros(parameters.heartbeatIntervalMs / 2);
}

export function watchFirstLeader(_: Coordinator, { disk, env }: BootEvent): Result {
  return disk === undefined ? watchLeader(FIRST_LEADER, env, getStaggerMicros(FIRST_LEADER, env)) : {};
}

/** It knows no leader after a restart or a refused write. The new leader may crash before its first heartbeat arrives. */
export function awaitLeader({ leader }: Coordinator, { env }: Event): Result {
  return leader === undefined ? watchLeader(undefined, env, getStaggerMicros(undefined, env)) : {};
}

export function watchSender(_: Coordinator, event: HeartbeatEvent): Result {
  return watchNewLeader(event, getStaggerMicros(event.from, event.env));
}

export function followSender(coordinator: Coordinator, event: HeartbeatEvent): Result {
  return followLeader(coordinator, event, getStaggerMicros(event.from, event.env));
}

/** The leader that it has replaced turns out to be alive. */
export function clearSuspicion({ detector }: Coordinator, { from }: HeartbeatEvent): Result {
  if (!detector.isSuspected || detector.watched !== from) return {};
  return {
    data: { detector: { ...detector, isSuspected: false } },
    effects: [note({ kind: 'suspicionWrong', who: from })],
  };
}
