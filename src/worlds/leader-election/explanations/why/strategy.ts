import { formatExactMs } from '#common/format/duration.ts';
import { getClock } from '#engine/narration/activeFaults.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import { hasLockService } from '../../model/protocol/addresses.ts';
import type { ElectionHistory } from '../../model/types.ts';

export const usesLockService = (run: ElectionHistory): boolean => hasLockService(run.events.parameters.strategy);

/** What expires unless the leader renews it. */
export const getLeaseNoun = (run: ElectionHistory): string =>
  run.events.parameters.strategy === 'lease' ? 'lease' : 'session';

/** What the leader holds. */
export const getLockNoun = (run: ElectionHistory): string =>
  run.events.parameters.strategy === 'lease' ? 'lease' : 'lock';

/** "every second", "every 500 ms". */
export const formatInterval = (ms: number): string => (ms === 1_000 ? 'every second' : `every ${formatExactMs(ms)}`);

export const formatOwnClock = (address: Address, run: ElectionHistory): string =>
  getClock(address, run).rate === 1 ? '' : ' by its own clock';
