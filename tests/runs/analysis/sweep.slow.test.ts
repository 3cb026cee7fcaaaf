import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, Scenario } from '#engine/simulation/scenarios/types.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { type AnalysisWorker, runSweep } from '#runs/analysis/pool.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { planSweep, runSweepJob, type SweepLine, type SweepPlan } from '#runs/analysis/sweep.ts';
import type { AnalysisRequest, AnalysisResponse } from '#runs/analysis/worker.ts';
import { belfry, fakeCatalogue } from '../../support/fakeWorld.ts';

const unwrap = <T>(checked: Checked<T>): T => {
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
};
const scenario: Scenario = unwrap(checkScenario({ format: 1, preset: 'evening', untilMs: 10_000 }, fakeCatalogue));
const plan = (options: Partial<Parameters<typeof planSweep>[2]> = {}): Checked<SweepPlan> =>
  planSweep(scenario, fakeCatalogue, { seeds: { first: 1, last: 5 }, ...options });
const worldOf = (id: string) => (id === 'belfry' ? belfry : undefined);

describe('planSweep', () => {
  test('lists all combinations for each seed, with the last parameter changing fastest', () => {
    const vary = [
      { name: 'bells', values: [1, 2] },
      { name: 'muffled', values: [false, true] },
    ];
    const { jobs } = unwrap(plan({ seeds: { first: 8, last: 9 }, vary }));
    expect(jobs.map(({ index }) => index)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    expect(jobs.map(({ seed, vary: { bells, muffled } }) => `${seed} ${bells} ${muffled}`)).toEqual([
      '8 1 false',
      '8 1 true',
      '8 2 false',
      '8 2 true',
      '9 1 false',
      '9 1 true',
      '9 2 false',
      '9 2 true',
    ]);
  });

  test('concatenated shards equal the whole sweep', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 1, max: 30 }), (of, last) => {
        const options = { seeds: { first: 1, last }, vary: [{ name: 'bells', values: [1, 2, 3] }] };
        const whole = unwrap(plan(options)).jobs;
        const shards = Array.from({ length: of }, (_, index) =>
          unwrap(plan({ ...options, shard: { index: index + 1, of } })),
        );
        const named = (jobs: SweepPlan['jobs']) => jobs.map(({ seed, vary }) => ({ seed, vary }));
        expect(shards.flatMap(({ jobs }) => named(jobs))).toEqual(named(whole));
        for (const { jobs } of shards) expect(jobs.map(({ index }) => index)).toEqual(jobs.map((_, index) => index));
      }),
    );
  });

  test('rejects an invalid combination or too many runs before running anything', () => {
    const sentenceOf = (checked: Checked<SweepPlan>) => (checked.ok ? '' : checked.problem.sentence);
    expect(sentenceOf(plan({ vary: [{ name: 'bells', values: [2, 150] }] }))).toContain('151 processes');
    expect(sentenceOf(plan({ seeds: { first: 1, last: 1_000_001 } }))).toBe(
      'the sweep has 1000001 runs: expected at most 1000000',
    );
  });
});

test('a job runs the scenario with its seed and parameter values', () => {
  const line = runSweepJob(scenario, { index: 0, seed: 3, vary: { bells: 5 } }, belfry, true);
  const alone = runScenario({ ...scenario, seed: 3, parameters: { ...scenario.parameters, bells: 5 } }, belfry, {
    hash: true,
  });
  const { scenario: _, final: __, ...kept } = alone;
  expect(line).toEqual({ seed: 3, vary: { bells: 5 }, ...kept });
});

describe('runSweep', () => {
  const sweep = async (options: Partial<Parameters<typeof runSweep>[1]> = {}, thePlan = unwrap(plan())) => {
    const lines: SweepLine[] = [];
    await runSweep(thePlan, {
      createWorker: () => createLocalWorker(worldOf),
      workerCount: 2,
      onLine: (line) => void lines.push(line),
      ...options,
    });
    return lines;
  };

  test('gives the same lines as sequential runs', async () => {
    const { jobs } = unwrap(plan());
    const expected = jobs.map((job) => runSweepJob(scenario, job, belfry, false));
    expect(await sweep()).toEqual(expected);
    expect(await sweep({ workerCount: 1 })).toEqual(expected);
    expect(await sweep({ workerCount: 50 })).toEqual(expected);
  });

  test('lines come in order, whatever finishes first', async () => {
    const seeds = { first: 1, last: 60 };
    const answers: (() => void)[] = [];
    /** Answers its jobs last in, first out. */
    const createLifoWorker = (): AnalysisWorker => {
      let listener: (message: AnalysisResponse) => void = () => {};
      return {
        post(message: AnalysisRequest) {
          if (message.kind !== 'job') return;
          const { index, seed } = message.job;
          answers.push(() => listener({ kind: 'done', index, line: { seed } as SweepLine }));
        },
        listen: (onMessage) => {
          listener = onMessage;
        },
        stop: () => {},
      };
    };
    const running = sweep({ createWorker: createLifoWorker, workerCount: 7 }, unwrap(plan({ seeds })));
    while (answers.length > 0) {
      answers.pop()!();
      await Promise.resolve();
    }
    expect((await running).map(({ seed }) => seed)).toEqual(Array.from({ length: 60 }, (_, index) => index + 1));
  });

  test('each worker gets a job before one gets a second', async () => {
    const posted: number[] = [];
    let made = 0;
    await sweep({
      workerCount: 3,
      createWorker: () => {
        const name = made++;
        const worker = createLocalWorker(worldOf);
        return {
          ...worker,
          post(message) {
            if (message.kind === 'job') posted.push(name);
            worker.post(message);
          },
        };
      },
    });
    expect(posted.slice(0, 3)).toEqual([0, 1, 2]);
  });

  test('a busy worker gets no more jobs than its queue depth, and none of the last few', async () => {
    const takenBy = async (seedCount: number, queueDepth?: number) => {
      const taken: number[] = [];
      let isCancelled = false;
      const createSilentWorker = () => {
        const name = taken.push(0) - 1;
        return {
          ...(queueDepth !== undefined && { queueDepth }),
          post: (message: AnalysisRequest) => void (message.kind === 'job' && taken[name]!++),
          listen: (listener: (message: AnalysisResponse) => void) => {
            // The first worker replies once, after all jobs are dispatched, so that the sweep can end.
            if (name !== 0) return;
            setTimeout(() => {
              isCancelled = true;
              listener({ kind: 'done', index: 0, line });
            });
          },
          stop: () => {},
        };
      };
      const line = runSweepJob(scenario, { index: 0, seed: 1, vary: {} }, belfry, false);
      const seeds = { first: 1, last: seedCount };
      await sweep({ createWorker: createSilentWorker, isCancelled: () => isCancelled }, unwrap(plan({ seeds })));
      return taken;
    };
    expect(await takenBy(4)).toEqual([1, 1]);
    expect(await takenBy(40, 1)).toEqual([1, 1]);
  });

  test('waits for a slow consumer, which gets every line', async () => {
    let waiting = 0;
    let maxWaiting = 0;
    const lines: number[] = [];
    await sweep({
      onLine: async (line) => {
        waiting += 1;
        maxWaiting = Math.max(maxWaiting, waiting);
        await Promise.resolve();
        waiting -= 1;
        lines.push(line.seed);
      },
    });
    expect(lines).toEqual([1, 2, 3, 4, 5]);
    expect(maxWaiting).toBe(1);
  });

  test('a job that fails ends the sweep with its reason, and every worker is stopped', async () => {
    let stopped = 0;
    const failing = sweep({
      createWorker: () => {
        const worker = createLocalWorker(() => undefined);
        return {
          ...worker,
          stop() {
            stopped += 1;
            worker.stop();
          },
        };
      },
    });
    await expect(failing).rejects.toThrow('there is no world belfry');
    expect(stopped).toBe(2);
  });

  test('an error in the consumer also ends the sweep', async () => {
    const failing = sweep({
      onLine: () => {
        throw new Error('disk full');
      },
    });
    await expect(failing).rejects.toThrow('disk full');
  });

  test('once cancelled, no further line comes', async () => {
    let count = 0;
    await sweep({
      isCancelled: () => count >= 2,
      onLine: () => {
        count += 1;
      },
    });
    expect(count).toBe(2);
  });

  test('an empty sweep ends immediately', async () => {
    const empty = unwrap(plan({ seeds: { first: 1, last: 1 }, shard: { index: 1, of: 3 } }));
    expect(empty.jobs).toEqual([]);
    expect(await sweep({}, empty)).toEqual([]);
  });
});
