import { addressOf } from '../../kernel/addresses.ts';
import type { Address, Json } from '../../kernel/types.ts';
import { show } from '../../scenarios/sentences.ts';
import type { Params } from './parameters.ts';
import type { RaftDisk, Term } from './protocol/index.ts';
import { append, EMPTY_LOG, type Log } from './protocol/log.ts';

/*
 * A run can begin with given disks, for states that hardly ever come about by waiting (Raft paper, figures 7 and 8).
 * `logs` has the terms of a server's entries, one after another: "1 1 1 4 4". All of them are empty entries.
 */

type Start = {
  readonly logs?: { readonly [server: Address]: string };
  /** One term for all servers, or one for each. A server without one is in the term of its last entry. */
  readonly terms?: Term | { readonly [server: Address]: Term };
  /** The candidate that a server has voted for in its term. */
  readonly votedFor?: { readonly [server: Address]: Address };
};

const KEYS = ['logs', 'terms', 'votedFor'];
const MAX_TERM = 1_000_000;
const MAX_ENTRIES = 1_000;

/** The disks of a given state, one for each server that the cluster begins with. */
export function startDisksOfReplicatedQueue(start: Json, parameters: Params): ReadonlyMap<Address, RaftDisk> {
  // `checkStartOfReplicatedQueue` has validated it.
  const given = start as Start;
  return new Map(getServers(parameters).map((server) => [server, createDisk(given, server)]));
}

function createDisk(start: Start, server: Address): RaftDisk {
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
  return Array.from({ length: parameters.servers }, (_, k) => addressOf('server', k + 1));
}

/** One sentence if this is not a valid start for the replicated queue, undefined if it is one. */
export function checkStartOfReplicatedQueue(start: Json, parameters: Params): string | undefined {
  if (!isObject(start)) return `start is ${show(start)}: expected logs, terms or votedFor, each by server`;
  for (const key of Object.keys(start)) {
    if (!KEYS.includes(key)) return `start has the unknown key ${show(key)}: expected ${KEYS.join(', ')}`;
  }
  const servers = getServers(parameters);
  const { logs, terms, votedFor } = start;
  const ofLogs = checkEach(logs, 'logs', servers, (log, where) =>
    typeof log === 'string' && isLog(log)
      ? undefined
      : `${where} is ${show(log)}: expected the terms of its entries, never falling, such as "1 1 4"`,
  );
  if (ofLogs !== undefined) return ofLogs;
  const getLastTerm = (server: Address): Term => {
    const log = isObject(logs) ? logs[server] : undefined;
    return typeof log === 'string' ? (parseTerms(log).at(-1) ?? 0) : 0;
  };
  if (typeof terms === 'number') {
    if (!isTerm(terms, Math.max(0, ...servers.map(getLastTerm)))) return wrongTerm('start.terms', terms);
  } else {
    const ofTerms = checkEach(terms, 'terms', servers, (term, where, server) =>
      isTerm(term, getLastTerm(server)) ? undefined : wrongTerm(where, term),
    );
    if (ofTerms !== undefined) return ofTerms;
  }
  return checkEach(votedFor, 'votedFor', servers, (vote, where) =>
    servers.some((server) => server === vote) ? undefined : `${where} is ${show(vote)}: expected one of the servers`,
  );
}

function checkEach(
  given: Json | undefined,
  name: string,
  servers: readonly Address[],
  check: (value: Json | undefined, where: string, server: Address) => string | undefined,
): string | undefined {
  if (given === undefined) return undefined;
  if (!isObject(given)) return `start.${name} is ${show(given)}: expected one for each server, such as "server-1"`;
  for (const [server, value] of Object.entries(given)) {
    if (!servers.includes(server)) {
      return `start.${name} names ${show(server)}: expected server-1 to ${servers[servers.length - 1]}`;
    }
    const sentence = check(value, `start.${name}.${server}`, server);
    if (sentence !== undefined) return sentence;
  }
  return undefined;
}

function isObject(value: Json | undefined): value is { readonly [key: string]: Json | undefined } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isLog(text: string): boolean {
  if (!/^(?:[1-9][0-9]{0,5}(?: [1-9][0-9]{0,5})*)?$/.test(text)) return false;
  const terms = parseTerms(text);
  return terms.length <= MAX_ENTRIES && terms.every((term, k) => k === 0 || term >= terms[k - 1]!);
}

function isTerm(value: Json | undefined, min: Term): boolean {
  return typeof value === 'number' && Number.isInteger(value) && value >= min && value <= MAX_TERM;
}

function wrongTerm(where: string, value: Json | undefined): string {
  return `${where} is ${show(value)}: expected a whole number, at least the last term in the log`;
}
