import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { WhySubject } from '#engine/narration/why.ts';
import { plainText } from '#engine/narration/wording.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { askWhy, createScenario } from '../../support/askWhy.ts';
import { lawOptions } from '../../support/generatedScenario.ts';
import {
  arbitraryIncident,
  askAtEnd,
  findHarms,
  namesFault,
  recordHistory,
} from '../../support/overlappingJobFaults.ts';
import { runUpTo } from '../../support/whyParsing.ts';
import { findFalseClaims } from '../../support/whyVerifiers.ts';

const DUPLICATES: WhySubject = { kind: 'promise', id: 'eachJobTakesEffectOnce' };
const job = (id: number): WhySubject => ({ kind: 'job', id });
const cut = (atMs: number, from: string, to: string) => ({ atMs, do: 'cut', from, to, bothWays: false });

const ask = (world: string, about: WhySubject, parameters: Scenario['parameters'], ...script: Scenario['script']) =>
  askWhy({ ...createScenario(world, parameters, script), compare: undefined }, about, 30_000).join(' ');

describe('a work queue', () => {
  const ONE_JOB = { workers: 2, itemCount: 1, visibilityTimeoutMs: 4_000 };

  test('names a slow link that made a delete late, and not the failed link in the other direction', () => {
    const slowLink = { atMs: 2_000, do: 'slowLink', from: 'worker-1', to: 'broker', bothWays: false, byMs: 7_000 };
    const text = ask('work-queue', DUPLICATES, ONE_JOB, slowLink, cut(2_100, 'broker', 'worker-1'));
    expect(text).toMatch(/^The link from worker 1 to the queue became 7 s slower.* did not hear of it in time/);
    expect(text).not.toContain('broke');
  });

  test('names both a pause and a slowdown that used up the visibility timeout', () => {
    const slow = { atMs: 100, do: 'slow', target: 'worker-1', factor: 2 };
    const text = ask('work-queue', DUPLICATES, ONE_JOB, slow, {
      atMs: 3_000,
      do: 'pause',
      target: 'worker-1',
      forMs: 4_000,
    });
    expect(text).toMatch(/twice as long.* was frozen at 3 s/);
  });

  test('says that refusals by a full store use up the deliveries', () => {
    const parameters = {
      ...{ workers: 12, dependencyConcurrency: 4, dependencyMs: 2_000, maxReceiveCount: 2, processingMs: 0 },
      ...{ itemCount: 12, arrivals: 'bursts', burstSize: 12, arrivalRatePerSecond: 12 },
    };
    expect(ask('work-queue', job(12), parameters)).toMatch(
      /^The photo store serves only 4 calls at a time, and refuses .* reached the limit of 2 deliveries/,
    );
  });
});

describe('load balancing', () => {
  test('blames rejections on the jobs whose reports a one-way link failure dropped', () => {
    // Job 1 holds the only slot for 5 s after its report is dropped, and job 10 arrives in that time.
    const text = ask('distribution', job(10), { workers: 3, openJobsLimit: 1 }, cut(1_000, 'worker-1', 'dispatcher'));
    expect(text).toMatch(/The link from worker 1 to the load balancer broke at 1 s.* kept counting jobs/);
  });

  test('explains a duplicate by the lost answer that made the client retry', () => {
    const parameters = { itemCount: 1, clientTimeoutMs: 4_000, maxAttempts: 2 };
    expect(ask('distribution', job(1), parameters, cut(100, 'worker-1', 'clients'))).toMatch(
      /The link from worker 1 to the clients broke.* its client retried\. A retry doesn’t cancel/,
    );
  });
});

describe('streams', () => {
  test('names both a link failure and a pause that together outlasted a session', () => {
    const text = ask('streams', { kind: 'address', id: 'consumer-1' }, {}, cut(3_000, 'consumer-1', 'coordinator'), {
      atMs: 6_000,
      do: 'pause',
      target: 'consumer-1',
    });
    expect(text).toMatch(/link from consumer 1 to the coordinator broke at 3 s.* was frozen at 6 s.* removed/);
  });

  test('says that the max poll interval is shorter than one record', () => {
    const parameters = { consumers: 1, itemCount: 1, processingMs: 11_000 };
    expect(ask('streams', DUPLICATES, parameters)).toContain('The max poll interval is shorter than one record.');
  });
});

test.each(['work-queue', 'distribution', 'streams'] as const)(
  '%s: under overlapping faults, every harm has a true answer, and nearly every answer names one of the faults',
  async (worldId) => {
    const answers = (await fc.sample(arbitraryIncident(worldId), lawOptions(30))).flatMap(({ scenario, faults }) => {
      const run = recordHistory(scenario);
      const now = runUpTo(scenario, run.recorded.world, run.untilMicros);
      return findHarms(run).map(({ about }) => {
        const answer = askAtEnd(about, run)!;
        expect(findFalseClaims(answer, now)).toEqual([]);
        expect(JSON.stringify(answer)).not.toContain('doesn’t show');
        return { answer, isNamed: faults.some((fault) => namesFault(answer, fault)) };
      });
    });
    // A fault that only shifted the timing leaves no mark on the job.
    expect(answers.filter(({ isNamed }) => !isNamed).length).toBeLessThanOrEqual(Math.ceil(answers.length / 10));
  },
);

test.each([
  [119_900_000, '119.9 s'],
  [119_960_000, '2 min'],
  [162_500_000, '2 min 42.5 s'],
  [3_725_000_000, '1 h 2 min 5 s'],
])('writes the time %i µs as %s', (micros, text) => {
  expect(plainText(`{${micros}}`)).toBe(text);
});
