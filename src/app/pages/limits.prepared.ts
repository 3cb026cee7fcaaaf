import type { Limitation } from '../../simulation/scenarios/types.ts';
import { WORLD_IDS, type WorldId } from '../../worlds/registry/ids.ts';
import { getNotModelled } from '../../worlds/registry/notModelled.ts';
import { KNOWN_DIFFERENCES } from './knownDifferences.ts';

type Row = Limitation & { readonly measured?: string };

function getRows(id: WorldId): readonly Row[] {
  const differences = Object.values(KNOWN_DIFFERENCES).filter(({ world }) => world === id);
  return [...differences, ...getNotModelled(id)];
}

/** What each world leaves out. Evaluated at build time (`scripts/prepared.ts`), so that the page loads no world. */
export const limits = Object.fromEntries(WORLD_IDS.map((id) => [id, getRows(id)]));
