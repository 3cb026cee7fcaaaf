import type { Level } from '#worlds/common/programs/program.ts';
import { updateStepState } from '../../state/lessonPosition.ts';
import { splitFragment, to } from '../../state/route.ts';
import type { ProgramStore } from './programStore.ts';

/* Keeps the open level in the history entry, for a reload and Back. Both functions return one that stops them. */

/** A found run is no level, and `reloadedRun.ts` keeps it. */
const subscribeToLevel = (store: ProgramStore, listener: (level: Level) => void): (() => void) =>
  store.subscribe(({ level }, before) => {
    if (level !== before.level && level.plan === undefined) listener(level);
  });

export function keepLevelInUrl(store: ProgramStore): () => void {
  return subscribeToLevel(store, ({ id }) => {
    const { path, query } = splitFragment(location.hash);
    const page = to.build(store.program.id);
    // A link's checksum covers its level.
    if (store.getState().link !== undefined || `#${path}` !== page) return;
    query.set('level', id);
    history.replaceState(history.state, '', `${page}?${query}`);
  });
}

export const keepLevelInStep = (store: ProgramStore, stepId: string): (() => void) =>
  subscribeToLevel(store, ({ id }) => updateStepState(stepId, { level: id }));
