import { getCutOffFaults } from '#engine/scene/arranging.ts';
import type { FaultAppearance } from '#engine/scene/scene.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BALANCER, DATABASE, DEPENDENCIES, QUEUE, USERS, WORKERS } from '../model/protocol/messages.ts';
import type { View } from '../model/types.ts';

type Link = readonly [Address, Address];

export const listServers = (view: View): Address[] => getProcesses(view, 'server').map(({ address }) => address);

export const listLinks = (view: View): Link[] => [
  [USERS, BALANCER],
  ...listServers(view).flatMap((server): Link[] => [
    [BALANCER, server],
    ...DEPENDENCIES.map((target): Link => [server, target]),
  ]),
  [QUEUE, WORKERS],
  [WORKERS, DATABASE],
];

/** A part is cut off by a partition, or if all its links are cut. */
export function getNetworkFaults(address: Address, view: View): readonly FaultAppearance[] {
  const rules = view.rules();
  if (rules.length === 0) return [];
  const hasLink = listLinks(view).some((link) => link.includes(address) && areConnected(rules, ...link));
  return hasLink && getCutOffFaults(address, view).length === 0 ? [] : [{ kind: 'broken', labels: ['cut off'] }];
}
