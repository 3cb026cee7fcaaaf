import { emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { type Breaker, CLOSED } from '../../../common/model/breaker.ts';
import { MAX_QUEUED, type Params } from '../parameters.ts';
import type { ServerFact } from './facts.ts';
import type {
  AnswerMessage,
  CallMessage,
  Dependency,
  FillMessage,
  PingMessage,
  PongMessage,
  Request,
  RequestMessage,
  ResponseMessage,
  RestartServersCommand,
} from './messages.ts';

/** A request that has started, and the part that it waits for. `sinceMicros` is when it started. */
export type Call = { readonly request: Request; readonly target: Dependency; readonly sinceMicros: Micros };

export type ServerData = {
  /** The requests that wait for a thread. */
  readonly queue: PersistentDeque<Request>;
  /** By thread. With async waiting, a call has a place here too, but holds no thread. */
  readonly calls: readonly (Call | undefined)[];
  readonly callCount: number;
  /** It guards the calls to payments. */
  readonly breaker: Breaker;
};

export type ServerSpec = {
  data: ServerData;
  params: Params;
  receives: RequestMessage | AnswerMessage | PingMessage;
  sends: ResponseMessage | CallMessage | FillMessage | PongMessage;
  facts: ServerFact;
  commands: RestartServersCommand;
  timers: 'call' | 'breaker';
  disk: never;
};

export const NEW_SERVER: ServerData = { queue: emptyDeque(), calls: [], callCount: 0, breaker: CLOSED };

/** How long *Restart the app servers* keeps them down. */
export const RESTART_MS = 3_000;

export const hasFreeThread = ({ callCount }: ServerData, { waitsAsync, threads }: Params): boolean =>
  waitsAsync || callCount < threads;

export const isQueueFull = ({ queue }: ServerData, { queueLimit }: Params): boolean =>
  queue.size >= (queueLimit || MAX_QUEUED);

export function countCalls({ calls }: Pick<ServerData, 'calls'>, target: Dependency): number {
  let count = 0;
  for (const call of calls) if (call?.target === target) count++;
  return count;
}
