import type { Fact, WorldFacts } from '../../scene/result/fact.ts';
import type { TraceEntry } from '../../simulation/kernel/types.ts';
import { getJobFacts } from './facts/jobs.ts';
import { getLeadershipFacts } from './facts/leadership.ts';
import { getName, isClient } from './facts/names.ts';
import { getOperationFacts } from './facts/operations.ts';
import { readRequests } from './facts/requests.ts';
import { assignSides, MINORITY_SIDE } from './facts/sides.ts';
import type { Params } from './parameters.ts';
import type { RaftEntryKind, RaftTraceEntry } from './types.ts';

const RELEVANT_KINDS: ReadonlySet<string> = new Set<RaftEntryKind>([
  'electionStarted',
  'voteGranted',
  'leaderElected',
  'steppedDown',
  'entryAppended',
  'entriesDiscarded',
  'committed',
  'configurationChanged',
  'diskHung',
  'diskFreed',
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
const markMinorityRead = (fact: Fact): Fact =>
  fact.kind === 'staleAnswer' && fact.column === MINORITY_SIDE ? { ...fact, kind: 'minorityStaleAnswer' } : fact;

export const facts: WorldFacts = {
  isRelevant: (entry: TraceEntry) => isRelevant(entry as RaftTraceEntry),
  getFacts(entries, untilMicros, anyParameters) {
    const [trace, parameters] = [entries as readonly RaftTraceEntry[], anyParameters as Params];
    const requests = readRequests(trace);
    const ofProcesses = [
      ...getLeadershipFacts(trace, untilMicros),
      ...getOperationFacts(trace, requests, untilMicros, parameters),
    ];
    return [
      ...assignSides(ofProcesses, trace, parameters).map(markMinorityRead),
      ...getJobFacts(trace, requests, untilMicros, parameters),
    ];
  },
  getProcessName: getName,
  spanMs: 1_200,
  keepsLanes: true,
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
