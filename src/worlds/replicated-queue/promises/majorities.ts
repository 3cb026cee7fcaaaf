import { TRUE_RATE_PPM } from '../../../kernel/clock.ts';
import { areConnected } from '../../../kernel/network.ts';
import { getProcess } from '../../../kernel/processLookup.ts';
import type { Address } from '../../../kernel/types.ts';
import { isQuorum, serversOf, serverUp } from '../protocol/index.ts';
import type { RaftProcess, RaftView } from '../types.ts';

/**
 * A majority that can elect a leader: every two of them reach each other, and nothing else is wrong with them. Undefined if
 * there is none.
 */
export function connectedMajority(view: RaftView): readonly Address[] | undefined {
  const rules = view.rules();
  // Links that are slow, and messages that someone is waiting for, can upset an election.
  if (rules.some(({ kind }) => kind === 'slowLink' || kind === 'awaitedMessage')) return undefined;
  if (view.parameters.messageLossProbability === 1) return undefined;
  const isMajority = (some: readonly Address[]) =>
    some.some((address) => {
      const configuration = serverUp(address, view)?.configuration;
      if (configuration === undefined || configuration.voters.length === 0) return false;
      return isQuorum(configuration, (voter) => some.includes(voter));
    });
  return connected(
    serversOf(view).filter((address) => isHealthy(getProcess(view, 'server', address)!)),
    (one, other) => areConnected(rules, one, other),
    isMajority,
  );
}

function isHealthy({ status, clock, slowFactor, data }: RaftProcess<'server'>): boolean {
  const diskWorks = data?.heldWrites === undefined;
  return status === 'up' && diskWorks && clock.ratePpm === TRUE_RATE_PPM && slowFactor === 1;
}

type Reach = (one: Address, other: Address) => boolean;

/** Leaves out one of any two that can't reach each other, and first of all those that reach no majority. */
function connected(
  all: readonly Address[],
  reaches: Reach,
  isMajority: (some: readonly Address[]) => boolean,
): readonly Address[] | undefined {
  const some = all.filter((one) => isMajority(all.filter((other) => one === other || reaches(one, other))));
  if (some.length < all.length) return connected(some, reaches, isMajority);
  if (!isMajority(some)) return undefined;
  for (const one of some) {
    const other = some.find((another) => another !== one && !reaches(one, another));
    if (other === undefined) continue;
    const without = (gone: Address) => some.filter((address) => address !== gone);
    return connected(without(one), reaches, isMajority) ?? connected(without(other), reaches, isMajority);
  }
  return some;
}
