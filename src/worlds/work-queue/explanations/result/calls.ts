import { max } from 'd3-array';
import { formatMs } from '#common/format/duration.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Entry } from '../../model/types.ts';
import { countEffects, type Job } from './jobs.ts';

/** The calls that reach the photo store, and how far the jobs have got. */
export function getCallFacts(trace: readonly Entry[], jobs: readonly Job[], untilMicros: Micros): ResultFact[] {
  const calls = trace.flatMap(({ kind, data, address: process, atMicros: fromMicros }): ResultFact | ResultFact[] => {
    if (kind !== 'callArrived') return [];
    return data.serves
      ? { kind: 'servedCall', process, label: 'served', tone: 'working', fromMicros }
      : { kind: 'refusedCall', process, label: 'refused', tone: 'failed', fromMicros };
  });
  const imported = jobs.filter(({ isBulk }) => isBulk);
  const importProgress =
    imported.length === 0 ? [] : [getProgress('importProgress', 'imported', imported, untilMicros)];
  return [...calls, getProgress('progress', 'done', jobs, untilMicros), ...importProgress];
}

function getProgress(kind: string, verb: string, jobs: readonly Job[], untilMicros: Micros): ResultFact {
  const done = jobs.filter((job) => countEffects(job) > 0);
  const isFinished = done.length > 0 && done.length === jobs.length;
  const atMicros = isFinished
    ? max(done, ({ attempts }) => max(attempts, ({ result }) => result?.atMicros))!
    : untilMicros;
  const result = isFinished ? `all ${done.length}` : `${done.length} of ${jobs.length}`;
  const label = `${verb} at ${formatMs(atMicros / 1_000)}`;
  return { kind, result, label, tone: 'working', shape: 'total', fromMicros: untilMicros };
}
