import type { Micros } from '#engine/simulation/kernel/types.ts';

/* The addresses, messages and commands of this world. Kinds and field names are part of the trace: don't rename them. */

export const USERS = 'users';
export const BALANCER = 'balancer';
export const CACHE = 'cache';
export const DATABASE = 'database';
export const PAYMENTS = 'payments';
export const QUEUE = 'queue';
export const WORKERS = 'workers';

/** The parts that an app server calls. */
export const DEPENDENCIES = [PAYMENTS, CACHE, DATABASE, QUEUE] as const;
export type Dependency = (typeof DEPENDENCIES)[number];

/** The kinds of request. */
export const ROUTES = ['view', 'upload', 'buy'] as const;
export type Route = (typeof ROUTES)[number];

/** One attempt at a request. */
export type Request = Readonly<{
  id: number;
  attempt: number;
  route: Route;
  /** The photo's key in the cache. */
  photo: number;
  /** When its user stops waiting. */
  deadlineMicros: Micros;
}>;

/** A background job, as the database sees it. Nobody waits for it, so it has no deadline. */
export type JobQuery = Readonly<{ id: number; route: 'job' }>;

export type Query = Request | JobQuery;

/** Whether a request's user has stopped waiting for this attempt. */
export const isAbandoned = (query: Query, nowMicros: Micros): boolean =>
  query.route !== 'job' && query.deadlineMicros <= nowMicros;

/** Users retry an `error`, but not a request that was `rejected` on purpose. */
export type ResponseStatus = 'ok' | 'rejected' | 'error';

export type RequestMessage = Readonly<{ kind: 'request'; request: Request }>;
export type ResponseMessage = Readonly<{ kind: 'response'; request: Request; status: ResponseStatus }>;
export type PingMessage = Readonly<{ kind: 'ping' }>;
export type PongMessage = Readonly<{ kind: 'pong' }>;

/** `thread` is the place of the caller's thread, to which the answer returns. */
export type CallMessage<Q extends Query = Request> = Readonly<{ kind: 'call'; thread: number; request: Q }>;
export type AnswerMessage<Q extends Query = Request> = Readonly<{
  kind: 'answer';
  thread: number;
  request: Q;
  status: 'ok' | 'miss' | 'error';
}>;

export type FillMessage = Readonly<{ kind: 'fill'; photo: number }>;

/** The workers' heartbeat. They take up to `prefetch` jobs at a time, and have these. */
export type ConsumeMessage = Readonly<{ kind: 'consume'; prefetch: number; jobIds: readonly number[] }>;
export type JobMessage = Readonly<{ kind: 'job'; jobId: number; backlog: number }>;
export type AckMessage = Readonly<{ kind: 'ack'; jobId: number }>;

export type WebAppMessage =
  | RequestMessage
  | ResponseMessage
  | PingMessage
  | PongMessage
  | CallMessage<Query>
  | AnswerMessage<Query>
  | FillMessage
  | ConsumeMessage
  | JobMessage
  | AckMessage;

/** The user's request that a message is about. A background job has numbers of its own. */
export const findRequest = (message: WebAppMessage): Request | undefined =>
  'request' in message && message.request.route !== 'job' ? message.request : undefined;

export function listRequestIds(message: WebAppMessage): readonly number[] {
  const request = findRequest(message);
  return request ? [request.id] : [];
}

export type ImportCommand = Readonly<{ do: 'import'; count: number }>;
/** Takes the cache down for a time. It returns empty. */
export type RestartCacheCommand = Readonly<{ do: 'restartCache'; forMs: number }>;
export type RestartServersCommand = Readonly<{ do: 'restartServers' }>;

export type WebAppCommand = ImportCommand | RestartCacheCommand | RestartServersCommand;
