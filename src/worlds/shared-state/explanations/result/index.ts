import type { WorldFacts } from '#engine/scene/result/fact.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { hasReplica, isCounting, type Params } from '../../model/parameters.ts';
import type { AnyEntry, Kind } from '../../model/types.ts';
import { getOrphanedClaimFacts } from './claims.ts';
import { getJobFacts, getProductTotal } from './jobs.ts';
import { getLikeFacts } from './likes.ts';
import { getPeriodFacts } from './periods.ts';
import { COPIES, getReplicaFacts } from './replica.ts';
import { getStatementFacts } from './statements.ts';

const RELEVANT_KINDS: ReadonlySet<string> = new Set<Kind>([
  'rowCommitted',
  'claimExpired',
  'sessionClosed',
  'jobQueued',
  'workStarted',
  'jobSkipped',
  'effectApplied',
  'duplicateRecognised',
  'likeStarted',
  'programRestarted',
  'replicaRead',
  'replicaApplied',
  'failedOver',
  'exited',
]);

function isRelevant(entry: AnyEntry): boolean {
  if (entry.kind === 'messageSent') return entry.data.message.kind === 'sendJob';
  return entry.kind === 'statementExecuted' ? entry.data.statement.kind !== 'begin' : RELEVANT_KINDS.has(entry.kind);
}

const PRODUCTS = { count: 'email', schedule: 'collage', claim: 'thumbnail', upload: 'thumbnail' };

const NAMES: { readonly [address: Address]: string } = { [BROKER]: 'queue', [RESULT_STORE]: 'album' };

export const facts: WorldFacts = {
  isRelevant: (entry: TraceEntry) => isRelevant(entry as AnyEntry),
  getFacts(entries, untilMicros, settings) {
    const parameters = settings as Params;
    const product = PRODUCTS[parameters.task];
    const trace = entries as readonly AnyEntry[];
    return [
      ...getStatementFacts(trace, parameters),
      ...(isCounting(parameters) ? getLikeFacts(trace) : getJobFacts(trace, product, parameters)),
      ...(hasReplica(parameters) ? getReplicaFacts(trace, untilMicros) : []),
      ...getProductTotal(trace, untilMicros, product),
      ...getPeriodFacts(trace, untilMicros, parameters),
      ...getOrphanedClaimFacts(trace, untilMicros),
    ];
  },
  getProcessName: (address) => NAMES[address] ?? address.replace('-', ' '),
  processKinds: [
    'producer',
    'web-app',
    'app',
    'database',
    ...Object.values(COPIES),
    'relay',
    'broker',
    'worker',
    'result-store',
  ],
  spanMs: 10_000,
  defaultKinds: {
    process: [
      'work',
      'repeatedWork',
      'lockWait',
      'counter',
      'conflict',
      'send',
      'resend',
      'skip',
      'claimExpiry',
      'orphanedClaim',
      'failover',
      'lostReply',
      'duplicateLike',
      'exit',
    ],
    job: [],
  },
};
