import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Instant } from '#engine/tours/tour.ts';
import type { Entry } from '../../model/protocol/index.ts';
import { entriesFrom, termAt } from '../../model/protocol/log.ts';
import type { RaftProcess, RaftView } from '../../model/types.ts';
import { getDisk, type ServerProcess } from '../../picture/servers.ts';
import { COPY_STATE, type Prices } from './copies.ts';

/* One instant of the run, in the tour's words. The sentences, the conditions and the picture all read it. */

export type Server = {
  readonly address: Address;
  /** A `copy` doesn't run Raft. */
  readonly role: 'leader' | 'candidate' | 'follower' | 'copy' | 'down';
  readonly term: number;
  readonly log: Prices;
  /** The term in which each entry was written. */
  readonly terms: readonly number[];
  /** How many of its entries are committed, as far as it knows. */
  readonly commitCount: number;
  /** That of its last committed entry. */
  readonly price: number | undefined;
  /** For a leader, how many servers it knows to have its newest write. */
  readonly copies?: number | undefined;
  /** For a candidate, those whose answers have reached it. */
  readonly votes?: { readonly granted: readonly Address[]; readonly refused: readonly Address[] } | undefined;
  /** When its election timer runs out. */
  readonly timeoutMicros?: Micros | undefined;
};

export type Request = { readonly price: number; readonly status: 'waiting' | 'ok' | 'unknown' };

export type Cluster = {
  readonly view: RaftView;
  readonly servers: readonly Server[];
  readonly clients: readonly { readonly address: Address; readonly request: Request | undefined }[];
  /** Those that believe that they lead, the highest term first. */
  readonly leaders: readonly Server[];
};

/** The tour never writes a price twice, so a price also names its write. */
export const getEntryPrice = (entry: Entry): number =>
  entry.kind === 'command' && entry.command.operation.op === 'write' ? entry.command.operation.value : 0;

export function readCluster(instant: Pick<Instant, 'view'>): Cluster {
  const view = instant.view as unknown as RaftView;
  const clients = getProcesses(view, 'client');
  const processes = getProcesses(view, 'server');
  const isRaft = (clients[0]!.state as string) !== COPY_STATE;
  const servers = processes.map((process) => (isRaft ? readServer(process, processes) : readCopy(process)));
  return {
    view,
    servers,
    clients: clients.map((client) => ({ address: client.address, request: isRaft ? readRequest(client) : undefined })),
    leaders: servers.filter(({ role }) => role === 'leader').toSorted((a, b) => b.term - a.term),
  };
}

export const getServer = ({ servers }: Cluster, address: Address): Server =>
  servers.find((server) => server.address === address)!;

function readCopy({ address, status, data, disk }: ServerProcess): Server {
  const log = (data ?? disk ?? []) as unknown as Prices;
  return {
    address,
    role: status === 'up' ? 'copy' : 'down',
    term: 0,
    log,
    terms: [],
    commitCount: log.length,
    price: log.at(-1),
  };
}

function readServer(process: ServerProcess, all: readonly ServerProcess[]): Server {
  const { address, status, state, data, timers } = process;
  const { currentTerm, log } = getDisk(process);
  const entries = entriesFrom(log, 1, log.lastIndex);
  const isCommitted = ({ index, term }: Entry) =>
    all.some(({ data: other }) => other && other.commitIndex >= index && termAt(other.disk.log, index) === term);
  // A crash erases the commit index, but no entry. Drawing them all as uncommitted would look like a loss.
  const commitCount = data?.commitIndex || entries.filter(isCommitted).length;
  const prices = entries.map(getEntryPrice);
  const leadership = data?.leadership;
  const getMatchIndex = (other: ServerProcess) => leadership?.progress.get(other.address)?.matchIndex ?? 0;
  const followerCopies = all.filter((other) => other !== process && getMatchIndex(other) >= log.lastIndex).length;
  const runningRole = state === 'leader' || state === 'candidate' ? state : 'follower';
  return {
    address,
    role: status === 'up' ? runningRole : 'down',
    term: currentTerm,
    log: prices,
    terms: entries.map(({ term }) => term),
    commitCount,
    price: prices[commitCount - 1],
    copies: leadership && 1 + followerCopies,
    votes: data?.candidacy,
    timeoutMicros: timers.find(({ name }) => name === 'election')?.dueMicros,
  };
}

function readRequest({ data }: RaftProcess<'client'>): Request | undefined {
  const open = data?.asker.open.at(-1);
  const { operation } = open ?? data?.latest ?? {};
  if (operation?.op !== 'write') return undefined;
  const outcome = data?.latest?.status === 'ok' ? 'ok' : 'unknown';
  return { price: operation.value, status: open ? 'waiting' : outcome };
}
