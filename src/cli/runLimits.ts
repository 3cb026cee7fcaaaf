import { formatDuration } from '#common/format/duration.ts';
import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import { describeEventLimit, getShorterMs } from '#engine/simulation/scenarios/eventLimit.ts';
import { MemoryLimitError } from '#runs/analysis/runObserver.ts';
import { MAX_RUN_BYTES } from './memory.ts';
import type { ParsedArgs } from './options.ts';

/** Says which limit a run reached, and how to ask about a shorter one. Undefined for any other error. */
export function describeRunLimit(error: unknown, { values }: ParsedArgs): string | undefined {
  const option = values.has('--at') ? '--at' : '--until-ms';
  const advise = (ms: number) =>
    `To ask about a shorter run, use ${option} ${ms >= 1_000 && ms % 1_000 === 0 ? `${ms / 1_000}s` : ms}.`;
  if (error instanceof EventLimitError) return describeEventLimit(error, advise);
  if (!(error instanceof MemoryLimitError)) return undefined;
  const limit = `the limit of ${MAX_RUN_BYTES / 1e9} GB of memory`;
  // An analysis needs more memory after its first run has ended.
  const advice = advise(getShorterMs(error.reachedMicros / 2));
  return `This run reaches ${limit} after ${formatDuration(error.reachedMicros)}. ${advice}`;
}
