import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import { emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import type { Address, Json } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import type { RequestFact } from './facts.ts';
import type { ClientReply, ClientRequest, WorkloadCommand } from './messages.ts';
import type { Operation } from './operations.ts';
import {
  type EndedOperation,
  NEW_REQUESTER,
  type Requester,
  type RequesterDisk,
  type RequestTimer,
} from './requester.ts';

export type ClientSpec = {
  data: Client;
  params: Params;
  receives: ClientReply;
  sends: ClientRequest;
  facts: RequestFact;
  commands: WorkloadCommand;
  timers: RequestTimer | 'operation';
  disk: ClientDisk;
};

/** An operation that a user or the script asked for. */
export type QueuedOperation = { readonly operation: Operation; readonly pinnedTo: Address | undefined };

/** A client of the replicated queue and the key-value store. The field names appear in the CLI's JSON: don't rename them. */
export type Client = {
  /** The request state: leader hint, session and open requests. */
  readonly asker: Requester;
  /** Operations that a user or the script asked for, waiting for their turn. They come before those of the workload. */
  readonly waiting: PersistentDeque<QueuedOperation>;
  /** The backlog: how many workload operations are due but have not started. */
  readonly owed: number;
  /** How many operations of the workload it has started. This is on disk, so that the numbers go on after a restart. */
  readonly made: number;
  /** How many jobs a user submitted without naming the job; on disk too. */
  readonly madeByHand: number;
  /** How many operations succeeded. `refused` and `unknown` count the other outcomes (see `EndedOperation`). */
  readonly returned: number;
  readonly refused: number;
  readonly unknown: number;
  /** The last operation that ended. */
  readonly latest: EndedOperation | undefined;
  /** Only under a learner's program: its app's latest request, or the value that it has read. */
  readonly requestLabel?: string;
};

/** What a client's disk keeps. */
export type ClientDisk = RequesterDisk & Pick<Client, 'made' | 'madeByHand'>;

export const NEW_CLIENT: Client = {
  asker: NEW_REQUESTER,
  waiting: emptyDeque(),
  owed: 0,
  made: 0,
  madeByHand: 0,
  returned: 0,
  refused: 0,
  unknown: 0,
  latest: undefined,
};

export function copyClient(client: Client): MutableCopy<Client> {
  return {
    asker: client.asker,
    waiting: client.waiting,
    owed: client.owed,
    made: client.made,
    madeByHand: client.madeByHand,
    returned: client.returned,
    refused: client.refused,
    unknown: client.unknown,
    latest: client.latest,
  };
}

/** A client as a card's raw data shows it. */
export function inspectClient(client: Client): Json {
  const { waiting, ...rest } = client;
  return { ...rest, waiting: waiting.size + client.owed };
}
