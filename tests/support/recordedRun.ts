import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { type QueueLog, readLog } from '#tools/log-parser/index.ts';
import { world } from '#worlds/work-queue/world.ts';
import { WorldRun } from './worldRun.ts';

/** Runs the work queue, writes its job events as a CSV log, and parses that log. */
export function createLogFromRun(
  parameters: object,
  script: readonly object[] = [],
  untilMs = 120_000,
  seed = 1,
): QueueLog {
  const run = new WorldRun(world, parameters as never, script as never, seed).runUntil(untilMs);
  const eventNames: Record<string, string> = {
    itemEnqueued: 'queued',
    workStarted: 'started',
    workFinished: 'done',
    workFailed: 'failed',
  };
  const rows = run.entries.flatMap(({ kind, address, atMicros, data }) => {
    const eventName = eventNames[kind];
    return eventName === undefined
      ? []
      : [`${1_798_000_000_000 + microsToMs(atMicros)},${data.itemId},${eventName},${address}`];
  });
  const result = readLog(['time,job,event,worker', ...rows].join('\n'));
  if (!result.ok) throw new Error(result.problem.sentence);
  return result.log;
}
