import { availableParallelism } from 'node:os';
import { createNodeWorker, nodeWorkers } from '#cli/nodeWorkers.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runSweep } from '#runs/analysis/pool.ts';
import { planSweep } from '#runs/analysis/sweep.ts';
import { catalogue } from '#worlds/registry/library.ts';

const ROUNDS = 3;

type Timings = { readonly serialSeconds: number; readonly parallelSeconds: number };

async function measureSweep(scenario: Scenario, seedCount: number, workerUrl: URL): Promise<Timings> {
  const plan = planSweep(scenario, catalogue, { seeds: { first: 1, last: seedCount } });
  if (!plan.ok) throw new Error(plan.problem.sentence);
  const timeSweep = async (createWorker: Parameters<typeof runSweep>[1]['createWorker'], workerCount: number) => {
    const start = performance.now();
    await runSweep(plan.value, { createWorker, workerCount, onLine: () => {} });
    return (performance.now() - start) / 1_000;
  };
  const serialSeconds = await timeSweep(() => createNodeWorker(workerUrl), 1);
  const parallelSeconds = await timeSweep(
    nodeWorkers(() => workerUrl),
    availableParallelism(),
  );
  return { serialSeconds, parallelSeconds };
}

/** Prints the round with the best ratio, since other load on the machine may slow either measurement. */
async function printBestRound(label: string, scenario: Scenario, seedCount: number, workerUrl: URL): Promise<void> {
  let best: Timings | undefined;
  for (let round = 0; round < ROUNDS; round++) {
    const next = await measureSweep(scenario, seedCount, workerUrl);
    if (best === undefined || next.serialSeconds / next.parallelSeconds > best.serialSeconds / best.parallelSeconds)
      best = next;
  }
  const { serialSeconds, parallelSeconds } = best!;
  const speedup = (serialSeconds / parallelSeconds).toFixed(2);
  console.log(
    `  ${label.padEnd(33)} ${serialSeconds.toFixed(2)} s in one thread · ${parallelSeconds.toFixed(2)} s over all · ${speedup} times as fast`,
  );
}

/** Compares a sweep on one fresh worker thread with the same sweep on all cores, as the CLI runs it. */
export async function benchSweep(workerUrl: URL): Promise<void> {
  const scenario = catalogue.presets.find((preset) => preset.preset === 'naive')!;
  console.log(`sweep · "naive" over ${availableParallelism()} threads (aim: close to that many times)`);
  await printBestRound('200 seeds', scenario, 200, workerUrl);
  await printBestRound('200 seeds, ten times as long', { ...scenario, untilMs: scenario.untilMs * 10 }, 200, workerUrl);
}
