import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { NOW, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import { findOverload, getLoad, type Overload, type Pool } from '../../../common/explanations/overload.ts';
import { describeCauses, describePoolCapacity } from '../../../common/explanations/overloadSentences.ts';
import type { AnyEntry, Distribution } from '../../model/types.ts';
import { explainExclusion, isAvailable } from './availability.ts';
import { afterFaults, type DistributionHistory, getNowMs } from './queries.ts';

const RETRY_WINDOW_MS = 4_000;

const pool: Pool<Distribution> = {
  kind: 'worker',
  getSize: ({ workers }) => workers,
  getJobMs({ processingMs, bigJobEvery, bigJobFactor, dispatchPolicy, linkMs }, slowFactor) {
    const meanSize = bigJobEvery > 0 ? (bigJobEvery - 1 + bigJobFactor) / bigJobEvery : 1;
    // A shared queue sends the next job only when it has heard that the worker is free.
    const idleMs = dispatchPolicy === 'sharedQueue' ? 2 * linkMs : 0;
    return processingMs * meanSize * slowFactor + idleMs;
  },
  isAvailable,
  readyKind: 'workerReady',
};

/** Undefined unless retries, just before an entry or now, brought more calls than the workers could take. */
export function explainRetryStorm(run: DistributionHistory, entry?: AnyEntry): ExplanationSentence | undefined {
  const fromMicros = (entry?.atMicros ?? msToMicros(getNowMs(run))) - msToMicros(RETRY_WINDOW_MS);
  const isRecent = (upload: AnyEntry) => upload.id <= (entry?.id ?? NOW) && upload.atMicros > fromMicros;
  const retries = run.all('jobRetried', isRecent);
  const callRate = ((retries.length + run.all('itemCreated', isRecent).length) * 1_000) / RETRY_WINDOW_MS;
  const { capacity, arrivalRate } = getLoad(pool, run, entry?.id ?? NOW);
  if (retries.length < 2 || callRate <= Math.max(capacity, arrivalRate)) return undefined;
  const effect = arrivalRate > capacity ? 'made the overload worse' : 'overloaded the workers';
  return cite(`Clients kept retrying, which ${effect}.`, retries.at(-1));
}

/** The capacity is an estimate, so this is undefined unless the trace shows more jobs left over than the workers had in hand. */
function describeOverload(
  { toId, availableCount, end }: Overload,
  run: DistributionHistory,
): ExplanationSentence | undefined {
  const count = (kind: 'itemCreated' | 'workFinished') => run.all(kind, ({ id }) => id <= toId).length;
  if (count('itemCreated') - count('workFinished') <= availableCount) return undefined;
  return end
    ? cite(`Jobs piled up until {${end.atMicros}}.`, end)
    : cite('Jobs arrived faster than the workers could finish them.');
}

/** Undefined unless more jobs arrive at an entry than the workers that are left can finish. */
export function describeCapacity(run: DistributionHistory, atId: number): ExplanationSentence | undefined {
  return run.setting('nodeCpus') > 0 ? undefined : describePoolCapacity(pool, run, atId);
}

type Wait = {
  /** When the job arrived. By default, now. */
  readonly entry?: AnyEntry;
  /** The worker that it waited for. */
  readonly holder?: Address | undefined;
  readonly faults?: Sentences;
  /** The causes that the answer names in any case. */
  readonly causes?: Sentences;
  /** Those that it names if the workers had enough capacity. */
  readonly otherwise: Sentences;
  /** The last step. */
  readonly outcome?: ExplanationSentence | undefined;
  /** The outcome with more detail. It stands in unless the load explains the outcome. */
  readonly detailed?: ExplanationSentence | undefined;
};

/** Under a policy that ignores the load, another worker's fault adds nothing to a queue until that worker is out of rotation. */
function narrowToHolder(overload: Overload, holder: Address | undefined, run: DistributionHistory): Overload {
  const { toId, faults } = overload;
  if (holder === undefined || !['roundRobin', 'random'].includes(run.setting('dispatchPolicy', toId))) return overload;
  const matters = (fault: TraceEntry) =>
    fault.address === holder ||
    fault.data.stop !== undefined ||
    explainExclusion(fault.address, run, toId) !== undefined;
  return { ...overload, faults: faults.filter(matters) };
}

/** The steps about a wait: the faults and settings behind it, the mechanism, and the outcome. */
export function explainWait(
  { entry, holder, faults = [], causes = [], otherwise, outcome, detailed = outcome }: Wait,
  run: DistributionHistory,
): Sentences {
  // A node's capacity depends on how its pods fit, which the answer about a Pending pod explains.
  const hasNodes = run.setting('nodeCpus') > 0;
  const overload = hasNodes ? undefined : findOverload(pool, run, entry?.id, holder);
  const storm = hasNodes ? undefined : explainRetryStorm(run, entry);
  // A storm can outlast the overload that began it, whose cause must not seem to go on.
  const isDescribed = overload !== undefined && (storm === undefined || overload.end !== undefined);
  const load = joinSentences(isDescribed ? describeOverload(overload, run) : undefined, storm);
  const last = load ? outcome : detailed;
  if (overload === undefined) return afterFaults(faults, [...otherwise, ...causes, load, last], run);
  const mechanism = joinSentences(...causes, ...(load ? [load] : otherwise));
  return [describeCauses(narrowToHolder(overload, holder, run), run, faults, [mechanism, last]), mechanism, last];
}
