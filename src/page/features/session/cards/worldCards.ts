import { cardLoaders, type WorldCards } from '#worlds/registry/cards.ts';
import { type LazyModule, lazyModule } from '../../../ui/lazyModule.ts';

const modules = new Map(Object.entries(cardLoaders).map(([id, load]) => [id, lazyModule<WorldCards>(load)]));

export const getWorldCardsModule = (worldId: string): LazyModule<WorldCards> => modules.get(worldId)!;

export const loadWorldCards = (worldId: string): Promise<WorldCards> => getWorldCardsModule(worldId).load();

/** Call it only after `loadWorldCards` has finished. */
export const getWorldCards = (worldId: string): WorldCards => getWorldCardsModule(worldId).get()!;
