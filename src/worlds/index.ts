import type { World } from '../simulation/scenarios/types.ts';
import { byWorld } from './order.ts';

const byId = byWorld(import.meta.glob<World>('./*/index.ts', { eager: true, import: 'world' }));

export const worlds: readonly World[] = Object.values(byId);

export const getWorld = (id: string): World | undefined => (Object.hasOwn(byId, id) ? byId[id] : undefined);
