import type { Address } from '../../../../src/simulation/kernel/types.ts';
import type { Server } from '../../../../src/worlds/replicated-queue/protocol/index.ts';
import { followed } from '../headlines.ts';
import type { Truth } from '../truth.ts';
import type { Promises } from './reading.ts';
import { isMajority, running } from './servers.ts';

const TIMEOUTS = 10;

const FAILURES = new Set([
  ...['crashed', 'paused', 'resumed', 'skewed', 'slowed', 'diskWiped', 'commanded'],
  ...['partitioned', 'linkCut', 'linkSlowed'],
]);
const REPAIRS = new Set(['started', 'restarted', 'healed', 'linkMended', 'parameterChanged', 'commandGiven']);

/** Every choice of some of them. */
const choices = <T>(all: readonly T[]): readonly (readonly T[])[] =>
  Array.from({ length: 2 ** all.length }, (_, choice) => all.filter((_, place) => (choice >> place) % 2 === 1));

/** Whether there are servers without any fault that all reach each other, and are a majority for one of them. */
function someoneCouldLead(truth: Truth): boolean {
  const { view } = truth;
  if (view.parameters.messageLossProbability === 1) return false;
  if (view.rules().some(({ kind }) => kind === 'slowLink' || kind === 'awaitedMessage')) return false;
  const sound = running(truth).filter(([address, { heldWrites }]) => {
    const { status, clock, slowFactor } = truth.process(address);
    return status === 'up' && heldWrites === undefined && clock.ratePpm === 1_000_000 && slowFactor === 1;
  });
  return choices(sound).some((some) => {
    const names = some.map(([address]) => address);
    return (
      names.every((one) => names.every((other) => one === other || truth.talk(one, other))) &&
      some.some(
        ([, { configuration }]) =>
          configuration.voters.length > 0 && isMajority(configuration, (voter) => names.includes(voter)),
      )
    );
  });
}

/** Whether most voters have just answered this leader. */
function isHeard([self, { leadership, configuration }]: readonly [Address, Server], truth: Truth): boolean {
  const { clock } = truth.process(self);
  const elapsedMicros = clock.elapsedMicros + truth.view.nowMicros - clock.anchorMicros;
  const leastMicros = elapsedMicros - (truth.view.parameters.electionTimeoutMinMs as number) * 1_000;
  return (
    leadership !== undefined &&
    truth.isUp(self) &&
    clock.ratePpm === 1_000_000 &&
    isMajority(
      configuration,
      (voter) => voter === self || (leadership.progress.get(voter)?.heardSentMicros ?? -1) > leastMicros,
    )
  );
}

export const raftInTimePromises: Promises = {
  /**
   * For longer than the limit no majority followed a leader, nothing failed or was repaired, and a majority could have elected one.
   * While messages get lost at random the limit may be longer, and only the watcher knows how long.
   */
  leaderWithin() {
    let leaderlessMicros: number | undefined = 0;
    let quietMicros = 0;
    let dueMicros = Number.POSITIVE_INFINITY;
    let couldLead = false;
    return (truth, news) => {
      const isLate = truth.view.nowMicros > dueMicros;
      const { electionTimeoutMaxMs, messageLossProbability } = truth.view.parameters;
      if (news.some(({ kind }) => FAILURES.has(kind) || REPAIRS.has(kind))) {
        quietMicros = truth.view.nowMicros;
        couldLead = someoneCouldLead(truth);
      }
      leaderlessMicros = followed(truth).length > 0 ? undefined : (leaderlessMicros ?? truth.view.nowMicros);
      dueMicros =
        leaderlessMicros !== undefined && couldLead
          ? Math.max(leaderlessMicros, quietMicros) + 1_000 * TIMEOUTS * (electionTimeoutMaxMs as number)
          : Number.POSITIVE_INFINITY;
      return isLate && (messageLossProbability === 0 || undefined);
    };
  },

  /** A server begins a term although nothing has failed lately and a majority answers the leader. */
  leaderUndisturbed() {
    let failedMicros = 0;
    return (truth, news) => {
      const { electionTimeoutMaxMs, leaderStickiness } = truth.view.parameters;
      if (news.some(({ kind }) => FAILURES.has(kind))) failedMicros = truth.view.nowMicros;
      if (truth.view.nowMicros - failedMicros < 1_000 * (electionTimeoutMaxMs as number)) return false;
      return news
        .filter(({ kind, data }) => kind === 'electionStarted' && !data.isPreVote && !data.isTransfer)
        .some(({ address: challenger }) =>
          running(truth).some((leader) => {
            const [, { leadership, configuration }] = leader;
            const { voters, outgoing = [] } = configuration;
            // With this rule, the others ignore a server that was removed and can't know it.
            const isIgnored = leaderStickiness === true && ![...voters, ...outgoing].includes(challenger);
            return isHeard(leader, truth) && leadership?.transfer === undefined && !isIgnored;
          }),
        );
    };
  },
};
