import { joinSentences } from '../../../../narration/lostContact.ts';
import { cite, type ExplanationSentence } from '../../../../narration/runHistory.ts';
import { msToMicros } from '../../../../simulation/kernel/time.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import { NOW, type Sentences } from '../../../shared/explanations/faultExplanations.ts';
import { withFaults } from '../../../shared/explanations/jobImpediments.ts';
import { findOverload, getLoad, type Pool } from '../../../shared/explanations/overload.ts';
import { describeCauses, describeFlow, toArrivalPeriod } from '../../../shared/explanations/overloadSentences.ts';
import type { AnyEntry, Distribution } from '../../model/types.ts';
import { isAvailable } from './availability.ts';
import { type DistributionHistory, getNowMs } from './queries.ts';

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
function explainRetryStorm(run: DistributionHistory, entry: AnyEntry | undefined): ExplanationSentence | undefined {
  const fromMicros = (entry?.atMicros ?? msToMicros(getNowMs(run))) - msToMicros(RETRY_WINDOW_MS);
  const isRecent = (upload: AnyEntry) => upload.id <= (entry?.id ?? NOW) && upload.atMicros > fromMicros;
  const retries = run.all('jobRetried', isRecent);
  const calls = [...retries, ...run.all('itemCreated', isRecent)].sort((a, b) => a.id - b.id);
  const { capacity, arrivalRate } = getLoad(pool, run, entry?.id ?? NOW);
  const isStorm = retries.length > 0 && (calls.length * 1_000) / RETRY_WINDOW_MS > Math.max(capacity, arrivalRate);
  const period = toArrivalPeriod(calls);
  if (!isStorm || period === undefined) return undefined;
  if (run.isFlowStated) return cite('Clients kept retrying, which added to the load.');
  const count = (kind: 'itemCreated' | 'jobRetried' | 'workFinished') => run.all(kind, period.includes).length;
  return cite(
    `Clients kept retrying. ${period.text}, ${count('itemCreated') + count('jobRetried')} calls arrived and the workers finished ${count('workFinished') || 'none'}.`,
  );
}

type Wait = {
  /** When the job arrived. By default, now. */
  readonly entry?: AnyEntry;
  /** The worker that it waited for. */
  readonly holder?: Address | undefined;
  /** What the answer says in any case. */
  readonly lead: Sentences;
  /** What it says if the workers had enough capacity. */
  readonly otherwise: Sentences;
  readonly faults?: Sentences;
};

/** The steps about a wait. An overload always gets its own, so that no detail or old fault can push it out. */
export function explainWait(
  { entry, holder, lead, otherwise, faults = [] }: Wait,
  run: DistributionHistory,
): Sentences {
  // A node's capacity depends on how its pods fit, which the answer about a Pending pod explains.
  if (run.setting('nodeCpus') > 0) return withFaults([...lead, ...otherwise], faults, run);
  const storm = explainRetryStorm(run, entry);
  const overload = findOverload(pool, run, entry?.id, holder);
  if (overload === undefined) return withFaults([...lead, storm, ...otherwise], faults, run);
  const rates = storm ?? describeFlow(overload, run);
  const causes = describeCauses(overload, run, faults, lead);
  const [first, ...details] = lead.filter((sentence) => sentence !== undefined);
  if (details.length > 0) return [first, joinSentences(...details), joinSentences(rates, causes)];
  return causes ? [first, rates, causes] : [first, otherwise.find((sentence) => sentence !== undefined), rates];
}
