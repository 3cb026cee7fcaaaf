import { type ProgramOutput, toProgramRule } from '#engine/simulation/programs/protocol.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createLevelScenario } from '#worlds/common/programs/levelScenario.ts';
import type { Level, Program } from '#worlds/common/programs/program.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { type LazyModule, lazyModule } from '../../ui/index.ts';

/** A file in `csharp/recordings`: a program's `starter.cs`, and its tape of one whole run of the first level. */
export type StarterRecording = {
  readonly seed: number;
  readonly code: string;
  readonly steps: readonly ProgramOutput[];
};

const files = import.meta.glob<StarterRecording>('../../../../csharp/recordings/*.json', { import: 'default' });

/** By program id. */
export const starterRecordings: ReadonlyMap<string, LazyModule<StarterRecording>> = new Map(
  Object.entries(files).map(([path, load]) => [/(\w+)\.json$/.exec(path)![1]!, lazyModule(load)]),
);

export function toRecordedScenario(program: Program, level: Level, { seed, code, steps }: StarterRecording): Scenario {
  const scenario = createLevelScenario(getLoadedWorld(program.world)!, program, level, seed);
  return { ...scenario, code, rule: { name: toProgramRule(program.id), decisions: steps } };
}
