import { expect, it } from 'vitest';
import type { Parameters } from '#engine/simulation/scenarios/types.ts';
import type { Params } from '#worlds/work-queue/model/parameters.ts';
import { waitsBetweenAttempts } from '#worlds/work-queue/model/protocol/index.ts';
import { describeTotalWait } from '#worlds/work-queue/teaching/addedWaits.ts';
import { getPreset } from '../../../engine/curriculum/support/library.ts';
import { WorkQueueRun } from '../../../support/workQueue.ts';

const outage = getPreset('exponential');
const say = (changes: Parameters = {}) =>
  describeTotalWait({ ...outage, parameters: { ...outage.parameters, ...changes } }).replaceAll('\u00a0', ' ');

it('sums the waits, and compares them with the outage’s length', () => {
  expect(say()).toBe('Waits: 1 + 2 + 4 + 8 = 15 seconds. The outage lasts 6 seconds.');
  expect(say({ jitter: 'full' })).toContain('0.5 + 1 + 2 + 4 = 7.5 seconds');
  expect(say({ maxAttempts: 12 })).toContain('1 + 2 + 4 + 8 + … + 8 = 71 seconds');
});

it('has a sentence if there are no waits', () => {
  expect(say({ maxAttempts: 2 })).toMatch(/^Waits: 1 second\./);
  expect(say({ retryStrategy: 'none' })).toContain('only one attempt');
  expect(say({ retryStrategy: 'immediate' })).toContain('no wait');
  expect(say({ maxAttempts: 0 })).toContain('without end');
});

it.each<Parameters>([
  { maxAttempts: 5 },
  { maxAttempts: 5, maxReceiveCount: 3 },
  { maxAttempts: 4, backoffBaseMs: 300, backoffFactor: 3, backoffCapMs: 4_000 },
])('lists the waits of a real run with %j', (changes) => {
  const run = new WorkQueueRun({ itemCount: 1, poisonItems: [1], retryStrategy: 'exponential', ...changes });
  run.runUntil(60_000);
  const { waitsMs } = waitsBetweenAttempts(run.simulation.view.parameters as Params);
  const released = run.entries.filter(({ kind }) => kind === 'itemReleased').map(({ data }) => data.delayMs);
  const starts = run.entries.filter(({ kind }) => kind === 'workStarted');
  expect(waitsMs).toEqual(released.slice(0, starts.length - 1));
  expect(waitsMs).toHaveLength(starts.length - 1);
});
