import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Params } from '../parameters.ts';
import type { ClientFact } from './facts.ts';
import type { Job } from './job.ts';
import type { ClientToDispatcher, DispatcherToClient, SubmitCommand, WorkerToClient } from './messages.ts';

/** The retry budget is a token bucket of this size. It starts full. */
export const MAX_RETRY_TOKENS = 2;

export type ClientsSpec = {
  data: ClientsData;
  params: Params;
  receives: DispatcherToClient | WorkerToClient;
  sends: ClientToDispatcher;
  facts: ClientFact;
  commands: SubmitCommand;
  timers: 'arrival' | 'wait' | 'pause';
  disk: Pick<ClientsData, 'made' | 'madeByHand'>;
};

/** All clients together, as one process. */
export type ClientsData = {
  /** How many jobs arrived on their own. */
  readonly made: number;
  /** How many more jobs a user has submitted. */
  readonly madeByHand: number;
  /** The pending jobs by id, each with its current attempt, or with the next one during a backoff. */
  readonly waiting: PersistentMap<number, Job>;
  /** The tokens left in the retry budget. */
  readonly retriesSaved: number;
};

export const NEW_CLIENTS: ClientsData = {
  made: 0,
  madeByHand: 0,
  waiting: emptyMap(),
  retriesSaved: MAX_RETRY_TOKENS,
};
