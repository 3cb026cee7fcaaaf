import { capitalize } from '#common/utils/text.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import { formatAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { isCoordinator } from '../../model/protocol/actingLeaders.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';

const NAMES: { readonly [address: Address]: string } = { [BROKER]: 'job board', [LOCK_SERVICE]: 'lock service' };

export const getName = (address: Address): string =>
  isCoordinator(address) ? `C${parseAddress(address).number}` : (NAMES[address] ?? formatAddress(address));

/** Begins a sentence: "Coordinator 1", or "Coordinators 1 and 2". */
export const formatSubject = (coordinators: readonly Address[]): string =>
  capitalize(formatProcesses(coordinators.toSorted(), formatAddress));
