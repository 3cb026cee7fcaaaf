import { expect, test } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { wrapWebWorker } from '#page/ui/workerClient.ts';
import { runSweep } from '#runs/analysis/pool.ts';
import { planSweep, runSweepJob } from '#runs/analysis/sweep.ts';
import { type AnalysisRequest, type AnalysisResponse, createWorkerHandler } from '#runs/analysis/worker.ts';
import { belfry, fakeCatalogue } from '../../support/fakeWorld.ts';

const checked = checkScenario({ format: 1, preset: 'morning', untilMs: 2_000 }, fakeCatalogue);
if (!checked.ok) throw new Error(checked.problem.sentence);
const plan = planSweep(checked.value, fakeCatalogue, { seeds: { first: 1, last: 6 } });
if (!plan.ok) throw new Error(plan.problem.sentence);

/** A fake Web Worker that runs the real handler, and structured-clones messages as a browser does. */
class FakeWebWorker extends EventTarget {
  static running = 0;
  private readonly serve = createWorkerHandler(
    () => belfry,
    (message: AnalysisResponse) => {
      this.dispatchEvent(new MessageEvent('message', { data: structuredClone(message) }));
    },
  );
  constructor() {
    super();
    FakeWebWorker.running += 1;
  }
  postMessage(message: AnalysisRequest): void {
    const copy = structuredClone(message);
    void Promise.resolve().then(() => this.serve(copy));
  }
  terminate(): void {
    FakeWebWorker.running -= 1;
  }
}

test('a sweep over Web Workers gives the same lines, and terminates them', async () => {
  const lines: unknown[] = [];
  await runSweep(plan.value, {
    createWorker: () => wrapWebWorker(new FakeWebWorker() as unknown as Worker),
    workerCount: 3,
    onLine: (line) => {
      lines.push(line);
    },
  });
  expect(lines).toEqual(plan.value.jobs.map((job) => runSweepJob(checked.value, job, belfry, false)));
  expect(FakeWebWorker.running).toBe(0);
});

test('a worker that does not load ends the sweep with a reason', async () => {
  const sweep = runSweep(plan.value, {
    createWorker: () => {
      const worker = new FakeWebWorker();
      void Promise.resolve().then(() => worker.dispatchEvent(new Event('error')));
      worker.postMessage = () => {};
      return wrapWebWorker(worker as unknown as Worker);
    },
    workerCount: 1,
    onLine: () => {},
  });
  await expect(sweep).rejects.toThrow('the background process could not be started');
});

test('a failed job reports its seed, so that it can be reproduced', () => {
  const responses: AnalysisResponse[] = [];
  const serve = createWorkerHandler(
    () => belfry,
    (message) => responses.push(message),
  );
  serve({ kind: 'job', job: plan.value.jobs[2]! });
  expect(responses).toMatchObject([{ kind: 'failed', because: expect.stringMatching(/^seed 3: /) }]);
});
