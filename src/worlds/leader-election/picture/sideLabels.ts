import type { SideLabel } from '#engine/scene/sceneDescription.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { describeReachability, getAddressesOfKind } from '../../common/picture/sceneHelpers.ts';
import { hasLockService, LOCK_SERVICE, STORAGE } from '../model/protocol/addresses.ts';
import type { View } from '../model/types.ts';

/** Labels a side of a partition. With a lock service, the size of a side decides nothing, so the label gives no count. */
export function describeSide(members: readonly Address[], view: View): SideLabel {
  const side = describeReachability(members, view, {
    kind: 'coordinator',
    needs: STORAGE,
    can: ['assign jobs', 'assign'],
  });
  if (!hasLockService(view.parameters.strategy) || side.here === 0) return side;
  if (side.up === 0) return { ...side, words: ['no coordinator is running', 'not running'] };
  const isUp = (address: Address) => view.process(address)!.status === 'up';
  const running = getAddressesOfKind(view, 'coordinator').filter((one) => members.includes(one) && isUp(one));
  const reaches = (service: Address) =>
    isUp(service) && running.some((coordinator) => areConnected(view.rules(), coordinator, service));
  const reachesLock = reaches(LOCK_SERVICE);
  const reachesStorage = reaches(STORAGE);
  return { ...side, canProgress: reachesLock && reachesStorage, words: getWords(reachesLock, reachesStorage) };
}

/** Alternatives, longest first. */
function getWords(reachesLock: boolean, reachesStorage: boolean): readonly string[] {
  if (reachesLock && reachesStorage)
    return ['can reach the lock service and storage', 'reaches lock and storage', 'connected'];
  if (reachesLock) return ['can’t reach storage', 'no storage'];
  if (reachesStorage) return ['can’t reach the lock service', 'no lock service', 'no lock'];
  return ['can’t reach the lock service or storage', 'can’t reach lock or storage', 'no lock or storage', 'cut off'];
}
