import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getAddressesOfKind } from '../../common/picture/sceneHelpers.ts';
import type { RaftDisk } from '../model/protocol/index.ts';
import { EMPTY_LOG } from '../model/protocol/log.ts';
import type { RaftProcess, RaftView } from '../model/types.ts';

export type ServerProcess = RaftProcess<'server'>;

export const getServerAddresses = (view: RaftView): Address[] => getAddressesOfKind(view, 'server');
export const getServer = (view: RaftView, address: Address): ServerProcess => getProcess(view, 'server', address)!;

/** "S1", "C2", "W1". */
export const getShortName = (address: Address): string => `${address[0]!.toUpperCase()}${parseAddress(address).number}`;

export function getPartitionSides(view: RaftView): Address[][] {
  const servers = getServerAddresses(view);
  const rule = view.rules().find((candidate) => candidate.kind === 'partition');
  return rule === undefined ? [servers] : rule.sides.map((side) => servers.filter((server) => side.includes(server)));
}

/** A server that crashed before it wrote anything has no disk. */
export function getDisk({ data, disk }: ServerProcess): Pick<RaftDisk, 'currentTerm' | 'log'> {
  return data?.disk ?? disk ?? { currentTerm: 0, log: EMPTY_LOG };
}
