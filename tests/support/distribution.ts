import type { Json } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { ClientsData, DispatcherData, WorkerData } from '#worlds/load-balancing/model/protocol/index.ts';
import { world as distribution } from '#worlds/load-balancing/world.ts';
import { WorldRun } from './worldRun.ts';

/** A test run of the work distribution world. */
export class DistributionRun extends WorldRun {
  constructor(parameters: Record<string, unknown> = {}, script: readonly ScenarioEntry[] = [], seed = 1) {
    super(distribution, parameters, script, seed);
  }

  get clients(): ClientsData {
    return this.process('clients').data as ClientsData;
  }

  get dispatcher(): DispatcherData {
    return this.process('dispatcher').data as DispatcherData;
  }

  worker(n: number): WorkerData {
    return this.process(`worker-${n}`).data as WorkerData;
  }

  /** The ids of the jobs in a worker's queue, oldest first. */
  queueOf(n: number): number[] {
    return [...this.worker(n).queue].map(({ id }) => id);
  }

  /** The worker that each job was sent to, in dispatch order. */
  get sentTo(): unknown[] {
    return this.facts('jobDispatched').map(({ to }) => to);
  }
}

/** Script entries that submit `count` jobs at the same time. */
export const uploads = (count: number, atMs: number): readonly ScenarioEntry[] =>
  Array.from({ length: count }, () => ({ atMs, do: 'submit' }));

export const set = (atMs: number, parameter: string, value: Json): ScenarioEntry => ({
  atMs,
  do: 'set',
  parameter,
  value,
});
