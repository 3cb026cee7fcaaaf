import type { World } from '../../simulation/scenarios/types.ts';
import { worlds } from '../../worlds/registry/worlds.ts';
import { KNOWN_DIFFERENCES } from './knownDifferences.ts';

type Limit = World['notModelled'][number] & { readonly measured?: string };

function getLimits({ id, notModelled }: World): readonly Limit[] {
  const differences = Object.values(KNOWN_DIFFERENCES).filter(({ world }) => world === id);
  return [...differences, ...notModelled];
}

/** What each world leaves out. Evaluated at build time (`scripts/prepared.ts`), so that the page loads no world. */
export const limits = Object.fromEntries(worlds.map((world) => [world.id, getLimits(world)]));
