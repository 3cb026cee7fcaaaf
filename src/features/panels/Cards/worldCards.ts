import { cardLoaders, type WorldCards } from '../../../worlds/registry/cards.ts';
import { getForWorld } from '../../../worlds/registry/ids.ts';

const loaded = new Map<string, WorldCards>();

export async function loadWorldCards(worldId: string): Promise<WorldCards> {
  const cards = await getForWorld(cardLoaders, worldId)();
  loaded.set(worldId, cards);
  return cards;
}

/** Undefined until `loadWorldCards` has finished. */
export const getWorldCards = (worldId: string): WorldCards | undefined => loaded.get(worldId);
