import type { Address } from '../../../src/simulation/kernel/types.ts';
import type { ClaimVerifiers } from './groundTruth.ts';

/** Verifiers for the captions that all worlds share: crashes, pauses, the network and settings. */
export const faultVerifiers: ClaimVerifiers = {
  crashed: ({ who }, truth) => who.every((one: Address) => truth.process(one).status === 'crashed'),
  restarted: ({ who }, truth) =>
    who.every((one: Address) => truth.isUp(one) && truth.has('restarted', { address: one })),
  paused: ({ who }, truth) => truth.process(who).status === 'paused',
  partitioned: ({ apart, from }, { view, areConnected: talk }) =>
    apart.every((side: Address[]) =>
      side.every((one) =>
        (from ?? view.addresses()).every((other: Address) => side.includes(other) || !talk(one, other)),
      ),
    ),
  healed: ({ isWhole }, { view }) =>
    !view.rules().some(({ kind }) => kind === 'partition' || (isWhole && kind === 'cut')),
  linkCut: ({ bothWays, cuts }, truth) =>
    cuts.every(({ from, to }: { from: Address[]; to: Address[] }) =>
      from.every((one) =>
        to.every((other) => !truth.canReach(one, other) && (!bothWays || !truth.canReach(other, one))),
      ),
    ),
  linkMended: ({ count }, truth) =>
    count <= truth.findEntries('linkMended').length &&
    truth.findEntries('linkCut').some(({ data }) => truth.areConnected(data.from as Address, data.to as Address)),
  skewed: ({ who, ratePpm, offsetMs }, truth) => {
    const last = truth.findEntries('skewed', { address: who }).at(-1)!.data;
    return (last.ratePpm ?? 1_000_000) === ratePpm && (last.offsetMs ?? 0) === offsetMs;
  },
  slowed: ({ who, factor }, truth) => truth.process(who).slowFactor === factor,
  parameterChanged: ({ name, value }, { view }) => JSON.stringify(view.parameters[name]) === JSON.stringify(value),
  byHand: ({ from, to }, truth) => truth.has('messageDropped', { address: to, from, reason: 'byHand' }),
};
