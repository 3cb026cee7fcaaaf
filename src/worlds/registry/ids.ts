/** All world ids, in front page order. Links and files contain them, so they never change. */
export const WORLD_IDS = [
  'work-queue',
  'distribution',
  'leader-election',
  'replicated-queue',
  'streams',
  'shared-state',
  'web-app',
] as const;

export type WorldId = (typeof WORLD_IDS)[number];

/** One part for each world. A list that leaves out a world fails `tsc`. */
export type ByWorld<Part> = { readonly [id in WorldId]: Part };

/** Each world's folder in `src/worlds`. */
export const WORLD_FOLDERS: ByWorld<string> = {
  'work-queue': 'work-queue',
  distribution: 'load-balancing',
  'leader-election': 'leader-election',
  'replicated-queue': 'raft',
  streams: 'streams',
  'shared-state': 'shared-state',
  'web-app': 'web-app',
};

/** The parts in front page order. */
export const inWorldOrder = <Part>(parts: ByWorld<Part>): readonly Part[] => WORLD_IDS.map((id) => parts[id]);

/** Returns undefined for an unknown id, such as one from a link or that of a test's world. */
export const findForWorld = <Part>(parts: ByWorld<Part>, id: string): Part | undefined =>
  Object.hasOwn(parts, id) ? parts[id as WorldId] : undefined;

export function getForWorld<Part>(parts: ByWorld<Part>, id: string): Part {
  const part = findForWorld(parts, id);
  if (part === undefined) throw new Error(`There is no world ${id}.`);
  return part;
}
