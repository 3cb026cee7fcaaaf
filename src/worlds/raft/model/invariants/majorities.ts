import { areConnected } from '#engine/simulation/kernel/network.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type Configuration, getRunningServer, isQuorum, listServers } from '../protocol/index.ts';
import type { RaftProcess, RaftView } from '../types.ts';

/**
 * Finds a majority that can elect a leader: its servers are healthy and pairwise connected. Undefined if there is none.
 * A removed server may not know of its removal, so they must be a quorum of the `committed` configuration too.
 */
export function findConnectedMajority(
  view: RaftView,
  committed: Configuration | undefined,
): readonly Address[] | undefined {
  const rules = view.rules();
  // Slow links and pending message faults can disrupt an election.
  if (rules.some(({ kind }) => kind === 'slowLink' || kind === 'awaitedMessage')) return undefined;
  if (view.parameters.messageLossProbability === 1) return undefined;
  const isMajority = (subset: readonly Address[]) =>
    (committed === undefined || isQuorum(committed, (voter) => subset.includes(voter))) &&
    subset.some((address) => {
      const configuration = getRunningServer(address, view)?.configuration;
      if (configuration === undefined || configuration.voters.length === 0) return false;
      return isQuorum(configuration, (voter) => subset.includes(voter));
    });
  return findMajorityClique(
    listServers(view).filter((address) => isHealthy(getProcess(view, 'server', address)!)),
    (a, b) => areConnected(rules, a, b),
    isMajority,
  );
}

function isHealthy({ status, clock, slowFactor, data }: RaftProcess<'server'>): boolean {
  const diskWorks = data?.heldWrites === undefined;
  return status === 'up' && diskWorks && clock.ratePpm === TRUE_RATE_PPM && slowFactor === 1;
}

type Reachability = (a: Address, b: Address) => boolean;

/**
 * Searches for a clique that is a majority. First drops the servers that can't reach a majority, then tries dropping
 * either server of a disconnected pair.
 */
function findMajorityClique(
  all: readonly Address[],
  reaches: Reachability,
  isMajority: (subset: readonly Address[]) => boolean,
): readonly Address[] | undefined {
  const subset = all.filter((server) => isMajority(all.filter((other) => server === other || reaches(server, other))));
  if (subset.length < all.length) return findMajorityClique(subset, reaches, isMajority);
  if (!isMajority(subset)) return undefined;
  for (const server of subset) {
    const other = subset.find((another) => another !== server && !reaches(server, another));
    if (other === undefined) continue;
    const without = (removed: Address) => subset.filter((address) => address !== removed);
    return (
      findMajorityClique(without(server), reaches, isMajority) ??
      findMajorityClique(without(other), reaches, isMajority)
    );
  }
  return subset;
}
