import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  addMoment,
  EMPTY_LEADERSHIP_TIMELINE,
  type LeadershipPeriod,
  type LeadershipTimeline,
  type MomentKind,
} from '#engine/simulation/metrics/leadershipTimeline.ts';
import type { Band, Metric } from '#engine/simulation/metrics/metric.ts';
import type { RaftEntryKind, RaftTraceEntry, RaftView, ReplicatedQueue } from '../types.ts';
import { getLeaderStatus, LEADER_CHANGE_KINDS, mayChangeLeader } from './leaderStatus.ts';

const MARKER_KINDS: { readonly [Kind in RaftEntryKind]?: MomentKind } = {
  electionStarted: 'election',
  leaderElected: 'leader',
  steppedDown: 'stepDown',
  messageDropped: 'drop',
  crashed: 'fault',
  paused: 'fault',
  partitioned: 'fault',
  healed: 'fault',
};

/** Collects the timeline's data: terms and leaders over time, and event markers. */
export const termTimeline: Metric<LeadershipTimeline, ReplicatedQueue> = {
  id: 'termTape',
  entryKinds: [...LEADER_CHANGE_KINDS, 'messageDropped', 'committed'],
  start: EMPTY_LEADERSHIP_TIMELINE,
  step,
  getValues: () => [],
  isNarrated: true,
  bands: ({ periods }) => {
    const all = periods.toArray();
    return all.map(({ fromMicros, leader, term, because, hasStaleLeader }, k): Band => {
      const when = { fromMicros, toMicros: all[k + 1]?.fromMicros, because };
      if (hasStaleLeader) {
        const words = 'no leader with a quorum';
        return { ...when, kind: 'nobody', words, short: [words, 'no quorum', 'none'], hasStaleLeader };
      }
      if (leader === undefined) return { ...when, kind: 'nobody', words: 'no leader', short: ['no leader', 'none'] };
      const name = `S${parseAddress(leader).number}`;
      const short = [`term ${term} · ${name} leads`, `term ${term} · ${name}`, `term ${term}`, name];
      return { ...when, kind: 'leader', words: `${leader} leads term ${term}`, short, term };
    });
  },
};

function step(before: LeadershipTimeline, entry: RaftTraceEntry, view: RaftView): LeadershipTimeline {
  const tape = withMarker(before, entry);
  const last = tape.periods.last;
  if (!mayChangeLeader(entry, last?.leader !== undefined)) return tape;
  const { leader, term, leaders } = getLeaderStatus(view);
  const hasStaleLeader = leader === undefined && leaders > 0;
  if (last !== undefined && last.leader === leader && last.term === term) {
    if (!hasStaleLeader || last.hasStaleLeader) return tape;
    return { ...tape, periods: tape.periods.setLast({ ...last, hasStaleLeader }) };
  }
  const because = leader === undefined ? getEndReason(last?.leader, entry) : START_REASONS[entry.kind];
  const period: LeadershipPeriod = { fromMicros: entry.atMicros, leader, term, because, hasStaleLeader };
  // Replace the previous period if it has zero length.
  const isSameInstant = last?.fromMicros === entry.atMicros;
  return { ...tape, periods: isSameInstant ? tape.periods.setLast(period) : tape.periods.append(period) };
}

const START_REASONS: { readonly [Kind in RaftEntryKind]?: string } = {
  leaderElected: 'a majority voted for it',
  healed: 'it reaches a quorum again',
  linkMended: 'it reaches a quorum again',
  restarted: 'it reaches a quorum again',
  resumed: 'it reaches a quorum again',
};

/** Explains why a majority can no longer follow this leader. */
function getEndReason(leader: Address | undefined, { kind, address }: RaftTraceEntry): string | undefined {
  if (leader === undefined) return 'no server has been elected yet';
  switch (kind) {
    case 'crashed':
    case 'paused': {
      const what = `${address} ${kind === 'paused' ? 'is frozen' : 'crashed'}`;
      return address === leader ? what : `${what}, and ${leader} has no quorum`;
    }
    case 'partitioned':
    case 'linkCut':
      return `${leader} can’t reach a quorum`;
    case 'steppedDown':
      return `${leader} stepped down`;
    case 'electionStarted':
    case 'voteGranted':
    case 'messageDelivered':
      return 'a newer term has begun, and its election is not decided yet';
    default:
      return undefined;
  }
}

function withMarker(tape: LeadershipTimeline, { kind, atMicros, data }: RaftTraceEntry): LeadershipTimeline {
  if (kind === 'committed') {
    // Every server reports each commit. Only the first report gets a marker.
    const { to } = data;
    if (to <= tape.commitIndex) return tape;
    return addMoment({ ...tape, commitIndex: to }, { atMicros, kind: 'commit' });
  }
  const markerKind = MARKER_KINDS[kind];
  return markerKind === undefined ? tape : addMoment(tape, { atMicros, kind: markerKind });
}
