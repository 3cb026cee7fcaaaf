import type { WorldFacts } from '#engine/scene/result/fact.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import type { Entry, Kind } from '../../model/types.ts';
import { getDeadlineFacts } from './deadlines.ts';
import { getDetectionFacts } from './detection.ts';
import { getGapCauses, getLeadershipFacts } from './leadership.ts';
import { getName } from './names.ts';
import { getStorageRestartFacts, getWriteFacts } from './writes.ts';

const RELEVANT_KINDS: ReadonlySet<string> = new Set<Kind>([
  'leadershipBegan',
  'leadershipEnded',
  'leaderSuspected',
  'leaseGranted',
  'leaseRenewed',
  'leaseReleased',
  'leaseExpired',
  'lockDelayBegan',
  'lockDelayEnded',
  'skewed',
  'parameterChanged',
  'assignmentPrepared',
  'writeAccepted',
  'writeRefused',
]);

const RELEVANT_DELIVERIES = ['heartbeat', 'checked', 'granted', 'renewed', 'record', 'watchFired'];

function isRelevant(entry: Entry): boolean {
  if (entry.kind === 'messageDelivered') return RELEVANT_DELIVERIES.includes(entry.data.message.kind);
  if (entry.kind === 'messageSent') return ['acquire', 'renew'].includes(entry.data.message.kind);
  if (entry.kind === 'messageDropped') return entry.data.message.kind === 'renewed';
  if (entry.kind === 'timerFired') return entry.data.name === 'round';
  return RELEVANT_KINDS.has(entry.kind);
}

export const facts: WorldFacts = {
  isRelevant: (entry: TraceEntry) => isRelevant(entry as Entry),
  getFacts(entries, untilMicros, startParameters) {
    const parameters = startParameters as Params;
    const trace = entries as readonly Entry[];
    const leadership = getLeadershipFacts(trace, untilMicros);
    const isSplitBrain = leadership.some(({ kind, toMicros }) => kind === 'twoLeaders' && toMicros === untilMicros);
    return [
      ...leadership,
      ...getGapCauses(trace, leadership),
      ...getDeadlineFacts(trace, untilMicros, parameters),
      ...getDetectionFacts(trace, untilMicros, parameters),
      ...getWriteFacts(trace, isSplitBrain),
      ...getStorageRestartFacts(trace, parameters),
    ];
  },
  getProcessName: getName,
  spanMs: 16_000,
  defaultKinds: {
    process: [
      'leader',
      'stepDown',
      'leaderless',
      'twoLeaders',
      'wrongClock',
      'assignment',
      'secondAssignment',
      'slowWrite',
      'staleWrite',
      'refusedWrite',
    ],
    job: [],
  },
};
