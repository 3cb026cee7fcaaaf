import { expect, test } from 'vitest';
import { type AssignedWorker, assignedWorker } from '#worlds/leader-election/model/protocol/index.ts';
import { ProcessHarness } from './processHarness.ts';

const assign = (worker: ProcessHarness, number: number) =>
  worker.receive('storage', 'assignment', { number, jobId: 10 + number });
const stored = (worker: ProcessHarness, about: string) => worker.receive('result-store', 'stored', { about });

/** A worker that has finished assignment 1 and reported it. */
function finished(): ProcessHarness {
  const worker = assign(new ProcessHarness(assignedWorker, 'worker-1'), 1).timer('work');
  return stored(worker, worker.sent('store')[0]!.key as string);
}

test('a repeated assignment is reported again, but not done again', () => {
  const worker = finished();
  expect(worker.sent()).toMatchObject([{ kind: 'finished', number: 1, to: 'storage' }]);
  assign(worker, 1);
  expect(worker.sent()).toMatchObject([{ kind: 'finished', number: 1, to: 'storage' }]);
  expect(worker.stateName).toBe('idle');
});

test('a duplicate of the running assignment is ignored', () => {
  const worker = assign(assign(assign(new ProcessHarness(assignedWorker, 'worker-1'), 1), 2), 2);
  expect(worker.data<AssignedWorker>().line).toEqual([{ number: 2, jobId: 12 }]);
});

test('an acknowledgement of a different result is ignored', () => {
  const worker = assign(new ProcessHarness(assignedWorker, 'worker-1'), 1).timer('work');
  expect(stored(worker, '10.0.1').stateName).toBe('storing');
});
