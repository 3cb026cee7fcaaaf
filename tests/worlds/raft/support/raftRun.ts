import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, Json, Micros, Parameters, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { type Discard, recentDiscards } from '#worlds/raft/model/metrics/discards.ts';
import {
  type ClientOperation,
  operationsInOrder,
  type RecentOperations,
  recentOperations,
} from '#worlds/raft/model/metrics/operations.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';

/** A run of the real replicated queue that a test can stop at any instant. Script entries are [atMs, command]. */
export class RaftRun {
  readonly entries: TraceEntry[] = [];
  private readonly simulation;

  constructor(
    parameters: Parameters,
    script: readonly (readonly [number, Command])[] = [],
    options: { readonly start?: Json; readonly seed?: number } = {},
  ) {
    this.simulation = createSimulation({
      world: replicatedQueue.kernel,
      parameters: { ...getDefaultParameters(replicatedQueue), ...parameters },
      seed: options.seed ?? 7,
      start: options.start,
      script: script.map(([at, command]) => ({ atMicros: msToMicros(at), command })),
      folds: replicatedQueue.metrics,
      onEntry: (entry) => this.entries.push(entry),
    });
  }

  runUntil(ms: number): this {
    this.simulation.runUntil(msToMicros(ms));
    return this;
  }

  /** Executes one event. */
  step(): this {
    this.simulation.step();
    return this;
  }

  get view(): RaftView {
    return this.simulation.view as RaftView;
  }

  get nowMicros(): Micros {
    return this.simulation.nowMicros;
  }

  facts(kind: string): readonly TraceEntry[] {
    return this.entries.filter((entry) => entry.kind === kind);
  }

  metric(id: string): number | undefined {
    const collector = replicatedQueue.metrics[0]!;
    const state = this.simulation.foldState(collector.id);
    return collector.getValues(state, this.nowMicros).find((one) => one.id === id)?.value;
  }

  get operations(): readonly ClientOperation[] {
    return operationsInOrder(this.simulation.foldState(recentOperations.id) as RecentOperations);
  }

  get discards(): readonly Discard[] {
    return this.simulation.foldState(recentDiscards.id) as readonly Discard[];
  }
}
