import type { Json } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { CheckedRun } from './checkedRun.ts';

/** A test run of the leader election world, with parameter overrides and a script. */
export class ElectionRun extends CheckedRun {
  constructor(parameters: { readonly [name: string]: Json } = {}, script: readonly ScenarioEntry[] = [], seed = 1) {
    super({
      ...{ format: 1, world: 'leader-election', seed, untilMs: 0, parameters, script },
      ...{ title: 'A run for a test', speed: 1 },
    });
  }
}
