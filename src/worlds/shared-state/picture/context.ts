import type { SceneContext } from '#engine/scene/sceneDescription.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type PhotoRead, type PhotoReads, photoReads } from '../model/metrics/photoReads.ts';
import { type SharedStateTotals, sharedStateTotals } from '../model/metrics/totals.ts';
import { RELAY, WEB_APP, WORKER } from '../model/protocol/constants.ts';
import type { SharedState } from '../model/types.ts';

export type Context = SceneContext<SharedState>;

export const PRODUCER = 'producer';

/** Violet, teal and green. Reds and oranges are reserved for problems. */
const APP_HUES = [285, 210, 135];

export function getAppHue(address: Address): number {
  const number = parseAddress(address).number ?? [WEB_APP, RELAY, WORKER].indexOf(address) + 1;
  return APP_HUES[(number - 1) % APP_HUES.length]!;
}

/** "app 2", "web app". */
export const getAppName = (address: Address): string => address.replace('-', ' ');

export const getTotals = ({ fold }: Context): SharedStateTotals => fold(sharedStateTotals.id);

export const getPhotoReads = ({ fold }: Context): readonly PhotoRead[] => fold<PhotoReads>(photoReads.id).reads;
