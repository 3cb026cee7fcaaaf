import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { COORDINATOR, REQUEST_TIMEOUT_MS } from './constants.ts';
import type {
  ConsumerData,
  ConsumerEffect,
  ConsumerEnv,
  ConsumerRequest,
  ConsumerResult,
  ConsumerSpec,
} from './consumer.ts';

/** A request's key: its kind, and when it was first sent. A repeat has the same key. */
export const createKey = (kind: ConsumerRequest['kind'], env: ConsumerEnv): string => `${kind}.${env.elapsedMicros}`;

const getSentMicros = (key: string): number => Number(key.slice(key.indexOf('.') + 1));

/** Compares two keys of one consumer. Kafka's connections keep requests in order; here the receiver has to. */
export const wasSentBefore = (key: string, other: string): boolean => getSentMicros(key) < getSentMicros(other);

function getRecipient({ kind }: ConsumerRequest): Address {
  if (kind === 'store') return RESULT_STORE;
  return kind === 'fetch' || kind === 'forward' ? BROKER : COORDINATOR;
}

export const send = (message: ConsumerRequest): ConsumerEffect => ({
  kind: 'send',
  to: getRecipient(message),
  message,
});

export const startTimer = (name: ConsumerSpec['timers'], afterMs: number): ConsumerEffect => ({
  kind: 'startTimer',
  name,
  afterMicros: msToMicros(afterMs),
});

/** Sends a request, and repeats it until it is answered. */
export const sendRequest = (request: ConsumerRequest): ConsumerResult => ({
  data: { pendingRequest: request },
  effects: [send(request), startTimer('request', REQUEST_TIMEOUT_MS)],
});

export const repeatRequest = ({ pendingRequest }: ConsumerData): ConsumerResult =>
  pendingRequest === undefined ? {} : sendRequest(pendingRequest);

/** Stops waiting for the pending request. A late answer is ignored. */
export const endRequest = ({ pendingRequest }: ConsumerData): ConsumerResult =>
  pendingRequest === undefined
    ? {}
    : { data: { pendingRequest: undefined }, effects: [{ kind: 'cancelTimer', name: 'request' }] };

export const isAwaited = ({ pendingRequest }: ConsumerData, { message }: { message: { key: string } }): boolean =>
  pendingRequest?.key === message.key;
