import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Server } from '#worlds/raft/model/protocol/index.ts';
import type { GroundTruth } from '../groundTruth.ts';
import { getLeadersWithQuorum } from '../headlines.ts';
import type { InvariantOracles } from './oracle.ts';
import { getRunningServers, isMajority } from './servers.ts';

const LIMIT_IN_TIMEOUTS = 10;

const FAILURES = new Set([
  ...['crashed', 'paused', 'resumed', 'skewed', 'slowed', 'diskWiped', 'commanded'],
  ...['partitioned', 'linkCut', 'linkSlowed'],
]);
const REPAIRS = new Set(['started', 'restarted', 'healed', 'linkMended', 'parameterChanged', 'commandGiven']);

/** The power set. */
const subsets = <T>(all: readonly T[]): readonly (readonly T[])[] =>
  Array.from({ length: 2 ** all.length }, (_, mask) => all.filter((_, bit) => (mask >> bit) % 2 === 1));

/** The last configuration that its own leader has committed. */
const findCommitted = (truth: GroundTruth) =>
  truth
    .findEntries('configurationChanged')
    .findLast(({ id, address, data }) =>
      truth
        .findEntries('committed', { address })
        .some((commit) => commit.id > id && Number(commit.data.to) >= Number(data.index)),
    )?.data as Server['configuration'] | undefined;

/** Whether some healthy, fully connected servers are a majority in the configuration of one of them, and in the committed one. */
function someoneCouldLead(truth: GroundTruth): boolean {
  const { view } = truth;
  if (view.parameters.messageLossProbability === 1) return false;
  if (view.rules().some(({ kind }) => kind === 'slowLink' || kind === 'awaitedMessage')) return false;
  const healthy = getRunningServers(truth).filter(([address, { heldWrites }]) => {
    const { status, clock, slowFactor } = truth.process(address);
    return status === 'up' && heldWrites === undefined && clock.ratePpm === 1_000_000 && slowFactor === 1;
  });
  const committed = findCommitted(truth);
  return subsets(healthy).some((subset) => {
    const names = subset.map(([address]) => address);
    return (
      (committed === undefined || isMajority(committed, (voter) => names.includes(voter))) &&
      names.every((one) => names.every((other) => one === other || truth.areConnected(one, other))) &&
      subset.some(
        ([, { configuration }]) =>
          configuration.voters.length > 0 && isMajority(configuration, (voter) => names.includes(voter)),
      )
    );
  });
}

/** Whether a majority has replied to this leader within the minimum election timeout. */
function hasRecentQuorum(
  [self, { leadership, configuration }]: readonly [Address, Server],
  truth: GroundTruth,
): boolean {
  const { clock } = truth.process(self);
  const elapsedMicros = clock.elapsedMicros + truth.view.nowMicros - clock.anchorMicros;
  const cutoffMicros = elapsedMicros - (truth.view.parameters.electionTimeoutMinMs as number) * 1_000;
  return (
    leadership !== undefined &&
    truth.isUp(self) &&
    clock.ratePpm === 1_000_000 &&
    isMajority(
      configuration,
      (voter) => voter === self || (leadership.progress.get(voter)?.heardSentMicros ?? -1) > cutoffMicros,
    )
  );
}

export const raftLivenessOracles: InvariantOracles = {
  /**
   * Violated if no leader has a majority for longer than the limit, without faults or repairs, although an election was
   * possible. With random message loss the limit may be longer and only the checker knows it, so the oracle is
   * undecided.
   */
  leaderWithin() {
    let leaderlessMicros: number | undefined = 0;
    let quietMicros = 0;
    let dueMicros = Number.POSITIVE_INFINITY;
    let couldLead = false;
    return (truth, newEntries) => {
      const isLate = truth.view.nowMicros > dueMicros;
      const { electionTimeoutMaxMs, messageLossProbability } = truth.view.parameters;
      if (newEntries.some(({ kind }) => FAILURES.has(kind) || REPAIRS.has(kind))) {
        quietMicros = truth.view.nowMicros;
        couldLead = someoneCouldLead(truth);
      }
      leaderlessMicros =
        getLeadersWithQuorum(truth).length > 0 ? undefined : (leaderlessMicros ?? truth.view.nowMicros);
      dueMicros =
        leaderlessMicros !== undefined && couldLead
          ? Math.max(leaderlessMicros, quietMicros) + 1_000 * LIMIT_IN_TIMEOUTS * (electionTimeoutMaxMs as number)
          : Number.POSITIVE_INFINITY;
      return isLate && (messageLossProbability === 0 || undefined);
    };
  },

  /** Violated if a server starts a new term although there was no recent fault and the leader has a majority. */
  leaderUndisturbed() {
    let failedMicros = 0;
    return (truth, newEntries) => {
      const { electionTimeoutMaxMs, leaderStickiness } = truth.view.parameters;
      if (newEntries.some(({ kind }) => FAILURES.has(kind))) failedMicros = truth.view.nowMicros;
      if (truth.view.nowMicros - failedMicros < 1_000 * (electionTimeoutMaxMs as number)) return false;
      return newEntries
        .filter(({ kind, data }) => kind === 'electionStarted' && !data.isPreVote && !data.isTransfer)
        .some(({ address: challenger }) =>
          getRunningServers(truth).some((leader) => {
            const [, { leadership, configuration }] = leader;
            const { voters, outgoing = [] } = configuration;
            // With leader stickiness, the others ignore a removed server that doesn't know of its removal.
            const isIgnored = leaderStickiness === true && ![...voters, ...outgoing].includes(challenger);
            return hasRecentQuorum(leader, truth) && leadership?.transfer === undefined && !isIgnored;
          }),
        );
    };
  },
};
