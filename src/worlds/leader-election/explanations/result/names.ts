import { formatProcesses } from '../../../../narration/wording.ts';
import { formatAddress, parseAddress } from '../../../../simulation/kernel/addresses.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import { capitalize } from '../../../../utils/text.ts';
import { BROKER } from '../../../shared/model/addresses.ts';
import { isCoordinator } from '../../model/protocol/actingLeaders.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';

const NAMES: { readonly [address: Address]: string } = { [BROKER]: 'job board', [LOCK_SERVICE]: 'lock service' };

export const getName = (address: Address): string =>
  isCoordinator(address) ? `C${parseAddress(address).number}` : (NAMES[address] ?? formatAddress(address));

/** Begins a sentence: "Coordinator 1", or "Coordinators 1 and 2". */
export const formatSubject = (coordinators: readonly Address[]): string =>
  capitalize(formatProcesses(coordinators.toSorted(), formatAddress));
