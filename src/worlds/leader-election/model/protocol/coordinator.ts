import type { Env as KernelEnv } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import { NEW_DETECTOR } from './detector.ts';
import { effectsFor } from './effects.ts';
import type { Token } from './messages.ts';
import type { CoordinatorSpec } from './specs.ts';
import type { Coordinator } from './types.ts';

/*
 * What all files with a coordinator's actions share. A helper that takes `effects` appends to that list.
 */

export type Env = KernelEnv<Params>;
export type Event = BaseEvent<CoordinatorSpec>;
export type Effect = EffectOf<CoordinatorSpec>;
export type Result = ResultOf<CoordinatorSpec>;

export const { send, note, startTimer, cancelTimer } = effectsFor<CoordinatorSpec>();

export const NEW_COORDINATOR: Coordinator = {
  role: 'standingBy',
  isLeading: false,
  token: undefined,
  grantRevision: 0,
  leaseEndMicros: undefined,
  lastRenewedMicros: undefined,
  lease: undefined,
  isStoppedByRule: false,
  lastLedToken: 0,
  lastEnd: undefined,
  leader: undefined,
  highestToken: 0,
  observed: undefined,
  detector: NEW_DETECTOR,
  nextNumber: 1,
  requests: [],
  renewedBy: undefined,
  node: undefined,
  isAnswered: false,
  jobs: [],
  round: undefined,
  writing: [],
  assignedLately: [],
  nextWorker: 0,
  accepted: 0,
  refused: 0,
};

/** Persists a token if it is the highest so far. */
export function raiseHighestToken(coordinator: Coordinator, token: Token, effects: Effect[]): Coordinator {
  if (token <= coordinator.highestToken) return coordinator;
  effects.push({ kind: 'persist', disk: { highestToken: token }, then: [] });
  return { ...coordinator, highestToken: token };
}
