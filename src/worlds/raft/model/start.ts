import { isObject } from '#common/utils/values.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, Json } from '#engine/simulation/kernel/types.ts';
import { describeValue } from '#engine/simulation/scenarios/validation.ts';
import type { Params } from './parameters.ts';
import type { RaftDisk, Term } from './protocol/index.ts';
import { append, EMPTY_LOG, type Log } from './protocol/log.ts';

/*
 * A scenario can give the servers' initial disks, for states that a run would hardly ever reach by itself (Raft paper,
 * figures 7 and 8). `logs` lists the terms of a server's entries in order: "1 1 1 4 4". All entries are no-ops.
 */

type StartState = {
  readonly logs?: { readonly [server: Address]: string };
  /** One term for all servers, or one for each. The default is the term of a server's last entry. */
  readonly terms?: Term | { readonly [server: Address]: Term };
  /** The candidate that a server has voted for in its term. */
  readonly votedFor?: { readonly [server: Address]: Address };
};

const KEYS = ['logs', 'terms', 'votedFor'];
const MAX_TERM = 1_000_000;
const MAX_ENTRIES = 1_000;

/** Creates the initial disk of each server in the initial cluster. */
export function createReplicatedQueueStartDisks(start: Json, parameters: Params): ReadonlyMap<Address, RaftDisk> {
  // `validateReplicatedQueueStart` has already checked it.
  const given = start as StartState;
  return new Map(getServers(parameters).map((server) => [server, createDisk(given, server)]));
}

function createDisk(start: StartState, server: Address): RaftDisk {
  const log = parseLog(start.logs?.[server] ?? '');
  const given = typeof start.terms === 'number' ? start.terms : start.terms?.[server];
  return { currentTerm: given ?? log.lastTerm, votedFor: start.votedFor?.[server], log, snapshot: undefined };
}

function parseLog(terms: string): Log {
  return parseTerms(terms).reduce(
    (log, term) => append(log, { index: log.lastIndex + 1, term, kind: 'noOp' }),
    EMPTY_LOG,
  );
}

function parseTerms(text: string): readonly Term[] {
  return text === '' ? [] : text.split(' ').map(Number);
}

function getServers(parameters: Params): readonly Address[] {
  return Array.from({ length: parameters.servers }, (_, k) => createAddress('server', k + 1));
}

/** Returns an error message if the start state is invalid, otherwise undefined. */
export function validateReplicatedQueueStart(start: Json, parameters: Params): string | undefined {
  if (!isObject(start)) return `start is ${describeValue(start)}: expected logs, terms or votedFor, each by server`;
  for (const key of Object.keys(start)) {
    if (!KEYS.includes(key)) return `start has the unknown key ${describeValue(key)}: expected ${KEYS.join(', ')}`;
  }
  const servers = getServers(parameters);
  const { logs, terms, votedFor } = start;
  const logsError = checkEach(logs, 'logs', servers, (log, path) =>
    typeof log === 'string' && isLog(log)
      ? undefined
      : `${path} is ${describeValue(log)}: expected the terms of its entries, never falling, such as "1 1 4"`,
  );
  if (logsError !== undefined) return logsError;
  const getLastTerm = (server: Address): Term => {
    const log = isObject(logs) ? logs[server] : undefined;
    return typeof log === 'string' ? (parseTerms(log).at(-1) ?? 0) : 0;
  };
  if (typeof terms === 'number') {
    if (!isTerm(terms, Math.max(0, ...servers.map(getLastTerm)))) return formatTermError('start.terms', terms);
  } else {
    const termsError = checkEach(terms, 'terms', servers, (term, path, server) =>
      isTerm(term, getLastTerm(server)) ? undefined : formatTermError(path, term),
    );
    if (termsError !== undefined) return termsError;
  }
  return checkEach(votedFor, 'votedFor', servers, (vote, path) =>
    servers.some((server) => server === vote)
      ? undefined
      : `${path} is ${describeValue(vote)}: expected one of the servers`,
  );
}

function checkEach(
  given: Json | undefined,
  name: string,
  servers: readonly Address[],
  check: (value: Json | undefined, path: string, server: Address) => string | undefined,
): string | undefined {
  if (given === undefined) return undefined;
  if (!isObject(given))
    return `start.${name} is ${describeValue(given)}: expected one for each server, such as "server-1"`;
  for (const [server, value] of Object.entries(given)) {
    if (!servers.includes(server)) {
      return `start.${name} names ${describeValue(server)}: expected server-1 to ${servers[servers.length - 1]}`;
    }
    const error = check(value, `start.${name}.${server}`, server);
    if (error !== undefined) return error;
  }
  return undefined;
}

function isLog(text: string): boolean {
  if (!/^(?:[1-9][0-9]{0,5}(?: [1-9][0-9]{0,5})*)?$/.test(text)) return false;
  const terms = parseTerms(text);
  return terms.length <= MAX_ENTRIES && terms.every((term, k) => k === 0 || term >= terms[k - 1]!);
}

function isTerm(value: Json | undefined, min: Term): boolean {
  return typeof value === 'number' && Number.isInteger(value) && value >= min && value <= MAX_TERM;
}

function formatTermError(path: string, value: Json | undefined): string {
  return `${path} is ${describeValue(value)}: expected a whole number, at least the last term in the log`;
}
