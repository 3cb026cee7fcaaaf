import { findFixes } from '../../src/analysis/hindsight/findFixes.ts';
import { createFixViewBuilder } from '../../src/analysis/hindsight/fixView.ts';
import { worldOf } from '../../src/worlds/index.ts';
import { catalogue } from '../../src/worlds/released.ts';

/** What would have saved a few runs, by their scenarios. */
export function rowsOfRuns(): { [preset: string]: string } {
  const runs = [
    ['retry-at-once', 'noJobLost'],
    ['paused-zombie', 'noStaleWriteAccepted'],
    ['lost-reply', 'eachJobTakesEffectOnce'],
  ] as const;
  return Object.fromEntries(
    runs.map(([id, promise]) => {
      const scenario = catalogue.presets.find(({ preset }) => preset === id)!;
      const world = worldOf(scenario.world)!;
      return [id, JSON.stringify([...findFixes(scenario, world, promise)].map(createFixViewBuilder(scenario, world)))];
    }),
  );
}
