import type { RunEvents } from '#engine/narration/runEvents.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';

/** The lock service's last entry about a holder, unless its disk was wiped since. */
export function findLastLockEntry(
  run: ElectionHistory,
): Entry<'leaseGranted' | 'leaseRenewed' | 'leaseReleased' | 'leaseExpired'> | undefined {
  const last = run.last(
    ['leaseGranted', 'leaseRenewed', 'leaseReleased', 'leaseExpired', 'diskWiped'],
    ({ address }) => address === LOCK_SERVICE,
  );
  return last?.kind === 'diskWiped' ? undefined : last;
}

/** The last grant or renewal, if the lock is still held. */
export function findGrant(run: ElectionHistory): Entry<'leaseGranted' | 'leaseRenewed'> | undefined {
  const last = findLastLockEntry(run);
  return last?.kind === 'leaseGranted' || last?.kind === 'leaseRenewed' ? last : undefined;
}

/**
 * The expiry that ended a holder's lease before a takeover. Undefined if the lease was released or forgotten, or if a
 * standby's fast clock ended it while it was still valid at the lock service.
 */
export function findExpiry(
  holder: Address,
  takeover: Entry,
  run: RunEvents<LeaderElection>,
): Entry<'leaseExpired'> | undefined {
  const renewal = run.last(
    ['leaseGranted', 'leaseRenewed'],
    ({ id, data }) => data.holder === holder && id < takeover.id,
  );
  if (renewal === undefined) return undefined;
  const grant = run.first('leaseGranted', ({ id }) => id > renewal.id && id <= takeover.id);
  if (grant === undefined) return undefined;
  const isBeforeGrant = ({ id }: Entry) => id > renewal.id && id < grant.id;
  const end = run.first(
    ['leaseReleased', 'diskWiped'],
    (entry) => entry.address === LOCK_SERVICE && isBeforeGrant(entry),
  );
  if (end !== undefined) return undefined;
  const expiry = run.last('leaseExpired', (entry) => entry.data.holder === holder && isBeforeGrant(entry));
  if (expiry?.data.judgedBy !== 'standby') return expiry;
  const change = run.last('parameterChanged', ({ id, data }) => id < renewal.id && data.name === 'leaseDurationMs');
  const leaseMs = Number(change?.data.value ?? run.scenario.parameters.leaseDurationMs);
  return grant.atMicros >= renewal.atMicros + msToMicros(leaseMs) ? expiry : undefined;
}

/** The start of the lock delay, if it is still running. */
export function findLockDelay(run: ElectionHistory): Entry<'lockDelayBegan'> | undefined {
  const last = run.last(
    ['lockDelayBegan', 'lockDelayEnded', 'leaseGranted', 'diskWiped'],
    ({ address }) => address === LOCK_SERVICE,
  );
  return last?.kind === 'lockDelayBegan' ? last : undefined;
}
