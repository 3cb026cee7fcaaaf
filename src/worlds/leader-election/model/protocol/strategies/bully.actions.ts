import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { getNumber, getPeers } from '../addresses.ts';
import {
  cancelTimer,
  type Effect,
  type Event,
  type Result,
  raiseHighestToken,
  send,
  startTimer,
} from '../coordinator.ts';
import { followLeader, type LeaderEvent, watchLeader, watchNewLeader } from '../heartbeats.actions.ts';
import type { CoordinatorSpec } from '../specs.ts';
import type { Coordinator } from '../types.ts';

type ElectionEvent = EventOf<CoordinatorSpec, 'election'>;

// ————— following a leader —————

export function watchHighestNumber(_: Coordinator, { env }: Event): Result {
  return watchLeader(createAddress('coordinator', env.parameters.coordinators), env);
}

/** It knows no leader after storage has refused its write. The new leader may crash before its first heartbeat arrives. */
export function awaitLeader({ leader }: Coordinator, { env }: Event): Result {
  return leader === undefined ? watchLeader(undefined, env) : {};
}

export function watchSender(_: Coordinator, event: LeaderEvent): Result {
  return watchNewLeader(event);
}

export function followSender(coordinator: Coordinator, event: LeaderEvent): Result {
  return followLeader(coordinator, event);
}

// ————— elections —————

/** Asks all higher numbers whether they are there. */
export function startElection(_: Coordinator, { env }: Event): Result {
  const higher = getPeers(env).filter((peer) => getNumber(peer) > getNumber(env.address));
  const effects = higher.map((peer) => send(peer, { kind: 'election' }));
  effects.push(cancelTimer('suspicion'), startTimer('answer', env.parameters.answerTimeoutMs));
  return { data: { isAnswered: false }, effects };
}

/** A higher number has answered, and holds its own election. This one waits twice as long as that election takes. */
export function awaitVictory({ isAnswered }: Coordinator, { env }: Event): Result {
  if (isAnswered) return {};
  return { data: { isAnswered: true }, effects: [startTimer('answer', 2 * env.parameters.answerTimeoutMs)] };
}

export function endElection(): Result {
  return { effects: [cancelTimer('answer')] };
}

export function answerElection(_: Coordinator, { from }: ElectionEvent): Result {
  return { effects: [send(from, { kind: 'answer' })] };
}

// ————— leading —————

export function broadcastVictory({ token }: Coordinator, { env }: Event): Result {
  return { effects: getPeers(env).map((peer) => send(peer, { kind: 'victory', token: token! })) };
}

export function replyWithVictory({ token }: Coordinator, { from }: ElectionEvent | LeaderEvent): Result {
  return { effects: [send(from, { kind: 'victory', token: token! })] };
}

/** A lower number leads too. If that one has a higher token, this one takes an even higher one. */
export function outbidToken(coordinator: Coordinator, { env }: Event): Result {
  if (coordinator.highestToken <= (coordinator.token ?? 0) || !env.parameters.tokenRisesAtGrant) return {};
  const token = coordinator.highestToken + 1;
  const effects: Effect[] = [];
  return { next: raiseHighestToken({ ...coordinator, token }, token, effects), effects };
}
