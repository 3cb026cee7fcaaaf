import type { Program } from '#worlds/common/programs/program.ts';
import { programLoaders } from '#worlds/registry/programLoaders.ts';
import { getWorldModule } from '../../state/worldModules.ts';
import { type LazyModule, lazyModule } from '../../ui/index.ts';

async function loadWithWorld(loadProgram: () => Promise<Program>): Promise<Program> {
  const program = await loadProgram();
  await getWorldModule(program.world).load();
  return program;
}

/** By program id. */
export const programModules: ReadonlyMap<string, LazyModule<Program>> = new Map(
  Object.entries(programLoaders).map(([id, load]) => [id, lazyModule(() => loadWithWorld(load))]),
);
