import type { WorldView } from '#engine/simulation/kernel/types.ts';
import type { RaftView } from '../model/types.ts';

/** Narrows the open world's view for the Raft panels. Undefined in other worlds. */
export const getRaftView = (world: { readonly id: string }, view: WorldView): RaftView | undefined =>
  world.id === 'replicated-queue' ? (view as RaftView) : undefined;
