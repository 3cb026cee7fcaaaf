import { recordRunCached } from '../../../src/analysis/recordRunCached.ts';
import { startRun } from '../../../src/analysis/run.ts';
import type { Simulation } from '../../../src/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '../../../src/simulation/kernel/time.ts';
import type { WorldView } from '../../../src/simulation/kernel/types.ts';
import type { Scenario } from '../../../src/simulation/scenarios/types.ts';
import { worldOf } from '../../../src/worlds/index.ts';
import { Truth } from './truth.ts';

/** A run that one follows from its beginning, with all that is true of it. Lost jobs come from the book: nobody notes them. */
export class FollowedRun {
  readonly simulation: Simulation;
  readonly truth: Truth;
  private readonly losses: ReturnType<typeof recordRunCached>['entries'];
  private lost = 0;

  constructor(scenario: Scenario) {
    const world = worldOf(scenario.world)!;
    this.losses = recordRunCached(scenario, world).entries.filter(({ kind }) => kind === 'jobLost');
    let truth: Truth | undefined;
    const early: Parameters<Truth['add']>[0][] = [];
    this.simulation = startRun(scenario, world, {
      onEntry: (entry) => (truth === undefined ? early.push(entry) : truth.add(entry)),
    });
    this.truth = new Truth(this.simulation.view as WorldView);
    truth = this.truth;
    for (const entry of early) truth.add(entry);
  }

  /** All events until then have happened. */
  runUntil(ms: number): Truth {
    this.simulation.runUntil(msToMicros(ms));
    return this.look();
  }

  /** One more event; false after the last one before this moment. */
  step(untilMs: number): boolean {
    const next = this.simulation.nextAtMicros();
    if (next === undefined || next > msToMicros(untilMs)) return false;
    this.simulation.step();
    this.look();
    return true;
  }

  private look(): Truth {
    const { truth, simulation, losses } = this;
    truth.nowMs = microsToMs(simulation.nowMicros);
    // The entry that lost a job may not have come yet, though its moment has.
    const lastId = truth.entries.findLast(({ kind }) => kind !== 'jobLost')?.id ?? 0;
    while (this.lost < losses.length && losses[this.lost]!.causeId <= lastId) truth.add(losses[this.lost++]!);
    return truth;
  }
}
