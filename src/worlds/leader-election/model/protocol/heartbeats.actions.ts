import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { getPeers } from './addresses.ts';
import {
  cancelTimer,
  type Effect,
  type Env,
  type Event,
  note,
  type Result,
  raiseHighestToken,
  send,
  startTimer,
} from './coordinator.ts';
import { createDetector, getPhi, getSuspicionMicros, recordContact, recordHeartbeat } from './detector.ts';
import type { PeerMessage } from './messages.ts';
import type { CoordinatorSpec } from './specs.ts';
import type { Coordinator, Detector } from './types.ts';

/*
 * For the strategies without a lock service: the leader sends heartbeats, the others watch them, and each coordinator makes its
 * own tokens.
 */

export type LeaderEvent = EventOf<CoordinatorSpec, 'heartbeat' | 'victory'>;

// ————— tokens —————

export function recordFirstToken(coordinator: Coordinator, { env }: Event): Result {
  const effects: Effect[] = [];
  return { next: raiseHighestToken(coordinator, env.parameters.firstToken, effects), effects };
}

export function recordToken(coordinator: Coordinator, { message }: LeaderEvent): Result {
  const effects: Effect[] = [];
  return { next: raiseHighestToken(coordinator, message.token, effects), effects };
}

export function takeNextToken(coordinator: Coordinator, { env }: Event): Result {
  const token = coordinator.highestToken + (env.parameters.tokenRisesAtGrant ? 1 : 0);
  const effects: Effect[] = [];
  return { next: raiseHighestToken({ ...coordinator, token }, token, effects), effects };
}

// ————— the leader —————

export function broadcastHeartbeat({ token }: Coordinator, { env }: Event): Result {
  const effects = [startTimer('beat', env.parameters.heartbeatIntervalMs)];
  const heartbeat: PeerMessage = { kind: 'heartbeat', token: token! };
  for (const peer of getPeers(env)) effects.push(send(peer, heartbeat));
  return { effects };
}

export function stopHeartbeats(): Result {
  return { effects: [cancelTimer('beat')] };
}

// ————— the standbys —————

/** Resets the failure detector, so that silence counts from now. It waits `extraMicros` longer than the detector says. */
export function watchLeader(leader: Address | undefined, env: Env, extraMicros: Micros = 0): Result {
  const detector = createDetector(leader, env);
  return { data: { leader, detector }, effects: [startSuspicionTimer(detector, env, extraMicros)] };
}

const recordMessage = (detector: Detector, { message, env }: LeaderEvent): Detector =>
  message.kind === 'heartbeat' ? recordHeartbeat(detector, env) : recordContact(detector, env);

/** Resets the failure detector, and watches the sender from this message on. */
export function watchNewLeader(event: LeaderEvent, extraMicros: Micros = 0): Result {
  const { from: leader, env } = event;
  const detector = recordMessage(createDetector(leader, env), event);
  return { data: { leader, detector }, effects: [startSuspicionTimer(detector, env, extraMicros)] };
}

/** Counts a message of the leader that it watches, or begins to watch another one. */
export function followLeader(coordinator: Coordinator, event: LeaderEvent, extraMicros: Micros = 0): Result {
  const { from: leader, env } = event;
  if (leader !== coordinator.detector.watched) return watchNewLeader(event, extraMicros);
  const detector = recordMessage(coordinator.detector, event);
  const timer = startSuspicionTimer(detector, env, extraMicros);
  const effects = coordinator.detector.isSuspected ? [note({ kind: 'suspicionWrong', who: leader }), timer] : [timer];
  return { data: { detector }, effects };
}

function startSuspicionTimer(detector: Detector, { parameters }: Env, extraMicros: Micros): Effect {
  return { kind: 'startTimer', name: 'suspicion', afterMicros: getSuspicionMicros(detector, parameters) + extraMicros };
}

export function suspectLeader({ detector }: Coordinator, { env }: Event): Result {
  const { watched: who } = detector;
  if (who === undefined || detector.isSuspected) return {};
  const data = { detector: { ...detector, isSuspected: true } };
  if (env.parameters.detector !== 'phiAccrual') return { data, effects: [note({ kind: 'leaderSuspected', who })] };
  const phi = Math.round(getPhi(detector, env.elapsedMicros, env.parameters) * 100) / 100;
  return { data, effects: [note({ kind: 'leaderSuspected', who, phi })] };
}

export function stopWatching(): Result {
  return { effects: [cancelTimer('suspicion')] };
}
