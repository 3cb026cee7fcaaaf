import type { WorldFacts } from '#engine/scene/result/fact.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { BROKER, DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
import type { Entry, Kind } from '../../model/types.ts';
import { getCallFacts } from './calls.ts';
import { getJobLaneFacts } from './jobLanes.ts';
import { readJobs } from './jobs.ts';
import { getProcessLaneFacts } from './processLanes.ts';
import { getTenantFacts } from './tenants.ts';

const RELEVANT_KINDS: ReadonlySet<string> = new Set<Kind>([
  'itemCreated',
  'itemEnqueued',
  'itemDelivered',
  'itemDeleted',
  'itemReleased',
  'itemExpired',
  'itemDeadLettered',
  'letterExpired',
  'visibilityChanged',
  'visibilityExpired',
  'staleReceiptRefused',
  'workStarted',
  'workFinished',
  'workFailed',
  'workInterrupted',
  'effectApplied',
  'duplicateRecognised',
  'callArrived',
  'parameterChanged',
]);

const NAMES: { readonly [address: Address]: string } = {
  [BROKER]: 'queue',
  [RESULT_STORE]: 'album',
  [DEPENDENCY]: 'photo store',
};

export const facts: WorldFacts = {
  isRelevant: ({ kind }: TraceEntry) => RELEVANT_KINDS.has(kind),
  getFacts(entries, untilMicros, { visibilityTimeoutMs }) {
    const trace = entries as readonly Entry[];
    const jobs = readJobs(trace, Number(visibilityTimeoutMs));
    return [
      ...getJobLaneFacts(trace, jobs, untilMicros),
      ...getProcessLaneFacts(jobs, untilMicros),
      ...getCallFacts(trace, jobs, untilMicros),
      ...getTenantFacts(jobs, untilMicros),
    ];
  },
  getProcessName: (address) => NAMES[address] ?? formatAddress(address),
  processKinds: ['producer', 'broker', 'worker', 'photo-store', 'result-store'],
  spanMs: 12_000,
  defaultKinds: {
    process: ['work', 'failedWork'],
    job: ['attempt', 'backoff', 'repeat', 'deadLetter', 'outcome', 'savedJob', 'deadJob', 'lostJob'],
  },
};
