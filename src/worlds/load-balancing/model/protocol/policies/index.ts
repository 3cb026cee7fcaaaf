import { byHand } from './byHand.ts';
import { leastBusy } from './leastBusy.ts';
import type { DispatchPolicy, PolicyId } from './policy.ts';
import { random } from './random.ts';
import { roundRobin } from './roundRobin.ts';
import { sharedQueue } from './sharedQueue.ts';
import { twoChoices } from './twoChoices.ts';
import { workStealing } from './workStealing.ts';

/** In the order of menus. */
export const policies: readonly DispatchPolicy[] = [
  roundRobin,
  random,
  leastBusy,
  twoChoices,
  sharedQueue,
  workStealing,
  byHand,
];

const byId = new Map(policies.map((policy) => [policy.id, policy]));

export const getPolicy = (id: PolicyId): DispatchPolicy => byId.get(id)!;

export const prefersIdleWorkers = (id: string): boolean => ['leastBusy', 'twoChoices', 'sharedQueue'].includes(id);
