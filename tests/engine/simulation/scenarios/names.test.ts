import { describe, expect, test } from 'vitest';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { library } from '#worlds/registry/library.ts';
import type { WorkQueue } from '#worlds/work-queue/model/types.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { WorkQueueRun } from '../../../support/workQueue.ts';

/** Raw addresses and roles, which belong only in links and files. */
const ADDRESS = /\b(?:worker|producer)-\d|\b(?:busy|any|idle)-worker\b|\bbroker\b|\b(?:job|result)-store\b/;

/** Actions with each kind of target, some of which match no process. */
const ACTIONS: readonly ScenarioEntry[] = [
  { atMs: 500, do: 'resume', target: 'worker-1' },
  { atMs: 1_000, do: 'restart', target: 'broker' },
  { atMs: 1_500, do: 'crash', target: 'worker-99' },
  { atMs: 2_000, do: 'cut', from: 'worker-1', to: 'worker-1' },
  { atMs: 2_500, do: 'cut', from: 'worker-1', to: 'broker' },
  { atMs: 5_000, do: 'crash', target: 'busy-worker' },
  { atMs: 5_001, do: 'crash', target: 'holder-of:999' },
  { atMs: 6_000, do: 'pause', target: 'result-store' },
  { atMs: 7_000, do: 'crash', target: 'broker' },
  { atMs: 9_000, do: 'wipeDisk', target: 'broker' },
];

test('gives each process a display name, with an article for singletons', () => {
  const names = ['worker-12', 'broker', 'dead-letter-queue', 'busy-worker', 'any-producer', 'holder-of:3'];
  expect(names.map((name) => withDisplayNames(workQueue, name))).toEqual([
    'worker 12',
    'the queue',
    'the dead-letter queue',
    'a busy worker',
    'any producer',
    'the holder of job 3',
  ]);
  expect(withDisplayNamesCapitalised(workQueue, 'worker-1 is down already')).toBe('Worker 1 is down already');
  expect(withDisplayNames(workQueue, 'Broker has it, not Worker-2')).toBe('The queue has it, not Worker 2');
});

test('leaves text without addresses unchanged', () => {
  const text = 'the worker-like shape of 3-1 broken brokers; nothing-1 here';
  expect(withDisplayNames(workQueue, text)).toBe(text);
});

describe('no log sentence contains a raw address', () => {
  const ours = library.filter(({ world }) => world === 'work-queue');
  test.each(ours.map((scenario) => [scenario.preset, scenario] as const))('%s', (_, scenario) => {
    for (const script of [scenario.script, ACTIONS]) {
      const run = new WorkQueueRun(scenario.parameters, script, scenario.seed).runUntil(20_000);
      const sentences = run.entries.flatMap(
        (entry) => workQueue.describeEntry(entry as TraceEntry<WorkQueue>)?.text ?? [],
      );
      expect(sentences.length).toBeGreaterThan(0);
      expect(sentences.filter((text) => ADDRESS.test(text))).toEqual([]);
    }
  });
});
