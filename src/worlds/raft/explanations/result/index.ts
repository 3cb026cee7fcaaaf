import type { ResultFact, WorldFacts } from '#engine/scene/result/fact.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import type { RaftEntryKind, RaftTraceEntry } from '../../model/types.ts';
import { getJobFacts } from './jobs.ts';
import { getLeadershipFacts } from './leadership.ts';
import { getLeaseFacts } from './leases.ts';
import { getName, isClient } from './names.ts';
import { getOperationFacts } from './operations.ts';
import { readRequests } from './requests.ts';
import { assignSides, MINORITY_SIDE } from './sides.ts';

const RELEVANT_KINDS: ReadonlySet<string> = new Set<RaftEntryKind>([
  'electionStarted',
  'voteGranted',
  'leaderElected',
  'steppedDown',
  'entryAppended',
  'entriesDiscarded',
  'committed',
  'configurationChanged',
  'skewed',
  'parameterChanged',
  'workStarted',
  'workSucceeded',
  'workFailed',
]);

function isRelevant(entry: RaftTraceEntry): boolean {
  switch (entry.kind) {
    case 'stateEntered':
      return entry.address.startsWith('server');
    case 'messageDelivered':
    case 'messageDropped':
      return isClient(entry.address) || isClient(entry.data.from);
    case 'messageSent':
    case 'operationInvoked':
    case 'operationReturned':
    case 'operationUnknown':
      return isClient(entry.address);
    default:
      return RELEVANT_KINDS.has(entry.kind);
  }
}

/** A follower that lags gives stale answers on any side. Only those on the minority side are the partition's doing. */
const markMinorityRead = (fact: ResultFact): ResultFact =>
  fact.kind === 'staleAnswer' && fact.column === MINORITY_SIDE ? { ...fact, kind: 'minorityStaleAnswer' } : fact;

export const facts: WorldFacts = {
  isRelevant: (entry: TraceEntry) => isRelevant(entry as RaftTraceEntry),
  getFacts(entries, untilMicros, anyParameters) {
    const [trace, parameters] = [entries as readonly RaftTraceEntry[], anyParameters as Params];
    const requests = readRequests(trace);
    const ofProcesses = [
      ...getLeadershipFacts(trace, untilMicros),
      ...getLeaseFacts(trace, requests, parameters),
      ...getOperationFacts(trace, requests, untilMicros, parameters),
    ];
    return [
      ...assignSides(ofProcesses, trace, parameters).map(markMinorityRead),
      ...getJobFacts(trace, requests, untilMicros, parameters),
    ];
  },
  getProcessName: getName,
  spanMs: 1_200,
  defaultKinds: {
    process: [
      'follower',
      'timeout',
      'candidate',
      'leader',
      'leaderless',
      'twoLeaders',
      'stepDown',
      'diskHung',
      'truncation',
      'noAnswer',
    ],
    job: ['submission', 'lostMessage', 'retry', 'work', 'repeat', 'outcome', 'lostJob'],
  },
};
