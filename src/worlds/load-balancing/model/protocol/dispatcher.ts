import { emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { Breaker } from '../../../common/model/breaker.ts';
import type { Params } from '../parameters.ts';
import type { Recommendation } from './autoscaler.ts';
import type { DispatcherFact } from './facts.ts';
import type { Health } from './health.ts';
import type { Job } from './job.ts';
import type {
  AssignCommand,
  ClientToDispatcher,
  DispatcherToClient,
  DispatcherToWorker,
  PlatformToDispatcher,
  WorkerToClient,
  WorkerToDispatcher,
} from './messages.ts';

/** By worker. A missing breaker is closed and has no failures. */
export type Breakers = PersistentMap<number, Breaker>;

export type DispatcherSpec = {
  data: DispatcherData;
  params: Params;
  receives: ClientToDispatcher | WorkerToDispatcher | PlatformToDispatcher;
  sends: DispatcherToClient | DispatcherToWorker | WorkerToClient;
  facts: DispatcherFact;
  commands: AssignCommand;
  /** `check` is the interval of health checks, `late` the timeout of one, `routing` the routing delay, `reply` the breaker timeout. */
  timers: 'check' | 'late' | 'reply' | 'breaker' | 'scale' | 'routing' | 'keepalive';
  disk: never;
};

export type DispatcherEvent = BaseEvent<DispatcherSpec>;
export type DispatcherEnv = DispatcherEvent['env'];
export type DispatcherEffect = EffectOf<DispatcherSpec>;
export type DispatcherResult = ResultOf<DispatcherSpec>;

/** Workers are identified by their numbers, from 1. In the lists by worker, index 0 is worker 1. */
export type DispatcherData = {
  /** By worker: the jobs sent to it, minus those that it reported as finished. */
  readonly unfinished: readonly number[];
  /** Admitted jobs that have no worker yet, oldest first. */
  readonly waiting: PersistentDeque<Job>;
  /** Jobs that wait for admission, oldest first. */
  readonly outside: PersistentDeque<Job>;
  /** The worker of each admitted, unfinished job, by copy id; 0 if it has none yet. A crash clears it. */
  readonly open: PersistentMap<number, number>;
  /** When each open job was sent to its worker, by copy id. */
  readonly sentMicros: PersistentMap<number, Micros>;
  /** The copy ids of the open jobs whose keepalive timeout is running. */
  readonly expiring: PersistentMap<number, true>;
  /** By copy id: the worker that got each job whose breaker timeout is running. It outlasts a freed slot. */
  readonly timed: PersistentMap<number, number>;
  /** The open jobs whose breaker timeout is over. Their late replies don't count again. */
  readonly overdue: PersistentMap<number, true>;
  /** The workers that have got or ended a job, the most recent last. */
  readonly recentlyUsed: readonly number[];
  /** The worker that was chosen last. */
  readonly last: number;
  /** Workers that a user picked for jobs that have not arrived yet. */
  readonly picked: readonly number[];
  readonly breakers: Breakers;
  readonly health: PersistentMap<number, Health>;
  /** The worker of each pending health check, by the check's number. */
  readonly checks: PersistentMap<number, number>;
  /** The number of health checks so far, and the worker that was checked last. */
  readonly checked: { readonly count: number; readonly last: number };
  /** The number of workers, as far as the dispatcher knows. */
  readonly workerCount: number;
  /** Workers that are warming up, after a scale-out or a planned stop. */
  readonly starting: readonly number[];
  /** By worker: when its latest start began. */
  readonly launchedMicros: PersistentMap<number, Micros>;
  /** The workers in a planned stop, until they start again. They stay `routed` for the routing delay. */
  readonly stopping: PersistentMap<number, 'routed' | 'deregistered'>;
  /** Workers that got no jobs when they were scaled in. The routing delay doesn't put them back into rotation. */
  readonly retiredUnavailable: readonly number[];
  /** The autoscaler's recommendations within its stabilization window. */
  readonly advice: readonly Recommendation[];
  /** Workers that are being restarted after failed health checks. */
  readonly replacing: readonly number[];
  /** The CPU request of each pod, by copy id, from its first scheduling attempt until it ends. */
  readonly requests: PersistentMap<number, number>;
  /** The open long-lived connections, by their number. */
  readonly connections: PersistentMap<number, { readonly worker: number; readonly sinceMicros: Micros }>;
  /** By worker: which of its last ten jobs failed. Absent until a worker reports an outcome. */
  readonly failed?: readonly (readonly boolean[])[];
};

export const NEW_DISPATCHER: DispatcherData = {
  unfinished: [],
  waiting: emptyDeque(),
  outside: emptyDeque(),
  open: emptyMap(),
  sentMicros: emptyMap(),
  expiring: emptyMap(),
  timed: emptyMap(),
  overdue: emptyMap(),
  recentlyUsed: [],
  last: 0,
  picked: [],
  breakers: emptyMap(),
  health: emptyMap(),
  checks: emptyMap(),
  checked: { count: 0, last: 0 },
  workerCount: 0,
  starting: [],
  launchedMicros: emptyMap(),
  stopping: emptyMap(),
  retiredUnavailable: [],
  advice: [],
  replacing: [],
  requests: emptyMap(),
  connections: emptyMap(),
};
