import { type QueueLog, readLog } from '../../src/log-parser/index.ts';
import { microsToMs } from '../../src/simulation/kernel/time.ts';
import { world } from '../../src/worlds/work-queue/index.ts';
import { WorldRun } from './worldRun.ts';

/** What somebody reads from the log that the workers of a run would write: a row for each start and each end. */
export function logOfRun(parameters: object, script: readonly object[] = [], untilMs = 120_000, seed = 1): QueueLog {
  const run = new WorldRun(world, parameters as never, script as never, seed).runUntil(untilMs);
  const words: Record<string, string> = {
    itemEnqueued: 'queued',
    workStarted: 'started',
    workFinished: 'done',
    workFailed: 'failed',
  };
  const rows = run.entries.flatMap(({ kind, address, atMicros, data }) => {
    const word = words[kind];
    return word === undefined ? [] : [`${1_798_000_000_000 + microsToMs(atMicros)},${data.itemId},${word},${address}`];
  });
  const reading = readLog(['time,job,event,worker', ...rows].join('\n'));
  if (!reading.ok) throw new Error(reading.problem.sentence);
  return reading.log;
}
