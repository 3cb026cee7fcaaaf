import type { WorldFacts } from '../../scene/result/fact.ts';
import { formatAddress } from '../../simulation/kernel/addresses.ts';
import { abbreviateAddress } from '../shared/laneHelpers.ts';

export const facts: WorldFacts = {
  isRelevant: () => false,
  getFacts: () => [],
  getProcessName: (address) => abbreviateAddress('server', address) ?? formatAddress(address),
  defaultKinds: { process: [], job: [] },
};
