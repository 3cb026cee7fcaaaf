import type { WorldView } from '../../kernel/types.ts';
import type { RaftView } from './types.ts';

/** For panels, which get the view of whichever world is open. Undefined in other worlds. */
export const getRaftView = (world: { readonly id: string }, view: WorldView): RaftView | undefined =>
  world.id === 'replicated-queue' ? (view as RaftView) : undefined;
