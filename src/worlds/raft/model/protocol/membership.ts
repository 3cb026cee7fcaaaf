import { createAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import type { Configuration, LogIndex } from './entry.ts';
import { entryAt, type Log } from './log.ts';
import type { Snapshot } from './server.ts';

const EMPTY_CONFIGURATION: Configuration = { voters: [], learners: [], outgoing: undefined };

/** The first configuration of a server that has none on its disk. Spare servers belong to no cluster. */
export function initialConfiguration(self: Address, parameters: Params): Configuration {
  const count = parameters.servers;
  if (parseAddress(self).number! > count) return EMPTY_CONFIGURATION;
  return {
    voters: Array.from({ length: count }, (_, k) => createAddress('server', k + 1)),
    learners: [],
    outgoing: undefined,
  };
}

export function isVoter(configuration: Configuration, server: Address): boolean {
  return configuration.voters.includes(server) || configuration.outgoing?.includes(server) === true;
}

/** All servers that get the log, except `self`: the voters of both sets, and the learners. */
export function getPeers(configuration: Configuration, self: Address): readonly Address[] {
  const { voters, learners, outgoing } = configuration;
  const peers = voters.filter((server) => server !== self);
  for (const server of [...(outgoing ?? []), ...learners]) {
    if (server !== self && !peers.includes(server)) peers.push(server);
  }
  return peers;
}

/** All servers that have a vote, except `self`. */
export function otherVoters(configuration: Configuration, self: Address): readonly Address[] {
  return getPeers({ ...configuration, learners: [] }, self);
}

/**
 * The latest configuration at or before `upTo`, and its index. A server uses the latest one in its log, whether it is
 * committed or not (dissertation §4.1).
 */
export function configurationIn(
  log: Log,
  snapshot: Snapshot | undefined,
  initial: Configuration,
  upTo: LogIndex = log.lastIndex,
): { readonly configuration: Configuration; readonly configurationIndex: LogIndex } {
  for (let index = Math.min(upTo, log.configuredUpTo); index > log.snapshotIndex; index--) {
    const entry = entryAt(log, index);
    if (entry?.kind === 'configuration') return { configuration: entry.configuration, configurationIndex: index };
  }
  if (snapshot !== undefined) return { configuration: snapshot.configuration, configurationIndex: snapshot.lastIndex };
  return { configuration: initial, configurationIndex: 0 };
}

export type MembershipChange = { readonly do: 'addServer' | 'removeServer' | 'promote'; readonly server: Address };

/**
 * The configuration to append for a change, or the reason why there is none.
 * `joint`: the new voters together with the outgoing ones (dissertation §4.3). `single`: the new voters at once,
 * because two majorities always share a member if their sets differ by one server (dissertation §4.1). A learner has no
 * vote, so it needs neither.
 */
export function applyChange(
  from: Configuration,
  change: MembershipChange,
  mode: Params['membershipMode'],
  learnersFirst: boolean,
): Configuration | { readonly refusal: string } {
  const { server } = change;
  const isIn = from.voters.includes(server);
  const isLearner = from.learners.includes(server);
  const learners = from.learners.filter((learner) => learner !== server);
  if (change.do === 'addServer') {
    if (isIn || isLearner) return { refusal: `${server} is in the cluster already` };
    if (learnersFirst) return { ...from, learners: [...from.learners, server] };
    return withVoters(from, [...from.voters, server], learners, mode);
  }
  if (change.do === 'promote') return withVoters(from, [...from.voters, server], learners, mode);
  if (isLearner) return { ...from, learners };
  if (!isIn) return { refusal: `${server} is not in the cluster` };
  if (from.voters.length === 1) return { refusal: `${server} is the last voter` };
  return withVoters(
    from,
    from.voters.filter((voter) => voter !== server),
    learners,
    mode,
  );
}

function withVoters(
  from: Configuration,
  voters: readonly Address[],
  learners: readonly Address[],
  mode: Params['membershipMode'],
): Configuration {
  return { voters, learners, outgoing: mode === 'joint' ? from.voters : undefined };
}

/** The second step of a joint change: the old voters leave. */
export function withoutOutgoing(configuration: Configuration): Configuration {
  return { ...configuration, outgoing: undefined };
}
