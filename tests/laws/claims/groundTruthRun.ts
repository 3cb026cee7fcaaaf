import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { getMetricValues } from '#runs/analysis/run.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { startPictureRun } from '../../support/leanRuns.ts';
import { GroundTruth } from './groundTruth.ts';

/**
 * Steps through a run while maintaining its ground truth. No process reports a lost job, so those entries come from a
 * recording of the run.
 */
export class GroundTruthRun {
  readonly simulation: Simulation;
  readonly truth: GroundTruth;
  private readonly losses: ReturnType<typeof recordRunCached>['entries'];
  private lost = 0;

  constructor(scenario: Scenario) {
    const world = getWorld(scenario.world)!;
    this.losses = recordRunCached(scenario, world).entries.filter(({ kind }) => kind === 'jobLost');
    let truth: GroundTruth | undefined;
    const early: Parameters<GroundTruth['add']>[0][] = [];
    this.simulation = startPictureRun(scenario, {
      onEntry: (entry) => (truth === undefined ? early.push(entry) : truth.add(entry)),
    });
    this.truth = new GroundTruth(
      this.simulation.view as WorldView,
      (id) => getMetricValues(this.simulation, world).find((metric) => metric.id === id)?.value ?? 0,
      () => world.metrics.flatMap((metric) => metric.bands?.(this.simulation.foldState(metric.id)) ?? []),
    );
    truth = this.truth;
    for (const entry of early) truth.add(entry);
  }

  /** Executes all events up to this time. */
  runUntil(ms: number): GroundTruth {
    this.simulation.runUntil(msToMicros(ms));
    return this.updateTruth();
  }

  /** Executes one event. Returns false if none is left by `untilMs`. */
  step(untilMs: number): boolean {
    const next = this.simulation.nextAtMicros();
    if (next === undefined || next > msToMicros(untilMs)) return false;
    this.simulation.step();
    this.updateTruth();
    return true;
  }

  private updateTruth(): GroundTruth {
    const { truth, simulation, losses } = this;
    truth.nowMs = microsToMs(simulation.nowMicros);
    // Compare by id, not time: the entry that causes a loss may still be pending at the same instant.
    const lastId = truth.entries.findLast(({ kind }) => kind !== 'jobLost')?.id ?? 0;
    while (this.lost < losses.length && losses[this.lost]!.causeId <= lastId) truth.add(losses[this.lost++]!);
    return truth;
  }
}
