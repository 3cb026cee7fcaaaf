/** Every world there is, in the order of the front door: a line for each. Its folder has this name, and says all the rest. */
export const WORLD_IDS = ['work-queue', 'distribution', 'leader-election', 'replicated-queue'];

/** What the folders of the worlds hold in files of one name (`import.meta.glob`), by the world's id, in their order. */
export const byWorld = <Part>(files: { readonly [path: string]: Part }): { readonly [world: string]: Part } =>
  Object.fromEntries(
    WORLD_IDS.flatMap((id) =>
      Object.entries(files).flatMap(([path, part]) => (path.includes(`/${id}/`) ? [[id, part] as const] : [])),
    ),
  );
