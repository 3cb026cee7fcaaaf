import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { listPairs } from '#engine/simulation/scenarios/cutPartition.ts';
import { getAddressesOfKind } from '../../common/picture/sceneHelpers.ts';
import { hasLockService, LOCK_SERVICE, STORAGE } from '../model/protocol/addresses.ts';
import type { LeaderElection } from '../model/types.ts';

/** The links whose cuts can add up to a partition in a playground. */
export function listClusterLinks(view: WorldView<LeaderElection>) {
  const coordinators = getAddressesOfKind(view, 'coordinator');
  if (!hasLockService(view.parameters.strategy)) return listPairs(coordinators);
  return coordinators.flatMap((member) => [LOCK_SERVICE, STORAGE].map((service) => [member, service] as const));
}
