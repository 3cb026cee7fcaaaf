import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Band, Metric } from '#engine/simulation/metrics/metric.ts';
import {
  ACTING_KINDS,
  type ActingLeader,
  getLeaderData,
  isCoordinator,
  updateActingLeaders,
} from '../protocol/actingLeaders.ts';
import type { Token } from '../protocol/messages.ts';
import type { EndOfLeadership } from '../protocol/types.ts';
import type { Entry, LeaderElection, View } from '../types.ts';

/** An interval of true simulated time; `toMicros` is undefined while it is ongoing. */
type TimeInterval = { readonly fromMicros: Micros; readonly toMicros: Micros | undefined };

/** An interval during which a coordinator believed that it was the leader. */
type Belief = TimeInterval & {
  readonly who: Address;
  readonly token: Token;
  /** Why it ended; undefined while it is ongoing. */
  readonly because: EndOfLeadership | 'crashed' | 'newToken' | undefined;
  /** While paused, the coordinator still believed that it was the leader, but could not act. */
  readonly pauses: readonly TimeInterval[];
  /** The trace entry that started the interval. */
  readonly entryId: number;
};

/** An interval during which two or more coordinators acted as leader. */
type Overlap = TimeInterval & { readonly who: readonly Address[] };

/** The timeline's leadership lanes, oldest span first. */
export type LeadershipLanes = {
  readonly beliefs: readonly Belief[];
  readonly overlaps: readonly Overlap[];
  readonly acting: readonly ActingLeader[];
};

/** Spans are stored in keyframes, so their number is capped. */
export const MAX_SPANS = 64;

/**
 * Tracks when each coordinator believed that it led, with which token, and when leaders overlapped. Keeps only the
 * latest spans.
 */
export const leadershipLanes: Metric<LeadershipLanes, LeaderElection> = {
  id: 'leadershipLanes',
  entryKinds: ACTING_KINDS,
  start: { beliefs: [], overlaps: [], acting: [] },
  step,
  getValues: () => [],
  bands,
};

const END_REASON_TEXTS: { readonly [because in NonNullable<Belief['because']>]: string } = {
  deadline: 'got no answer to its renewals in time',
  rule: 'was stopped by its rule',
  lost: 'heard that it no longer holds the lease',
  released: 'was shut down cleanly',
  higherToken: 'saw a higher fencing token',
  learned: 'heard of another leader',
  crashed: 'crashed',
  newToken: 'took a higher fencing token',
};

/** An interval during which a coordinator acted as leader. */
type ActiveSpan = TimeInterval & { readonly who: Address; readonly token: Token; readonly ended: string | undefined };

/**
 * Splits a belief at its pauses. A paused leader acts again when it resumes, unless it steps down in that same instant.
 */
function getActiveSpans({ who, token, fromMicros, toMicros, because, pauses }: Belief): readonly ActiveSpan[] {
  const begins = [fromMicros, ...pauses.map((pause) => pause.toMicros)];
  const ends = [...pauses.map((pause) => pause.fromMicros), toMicros];
  return begins.flatMap((begin, k): ActiveSpan[] => {
    const ended = k < pauses.length ? 'was frozen' : because && END_REASON_TEXTS[because];
    return begin === undefined || begin === ends[k]
      ? []
      : [{ who, token, fromMicros: begin, toMicros: ends[k], ended }];
  });
}

function bands({ beliefs, overlaps }: LeadershipLanes): readonly Band[] {
  const spans = beliefs.flatMap(getActiveSpans).sort((a, b) => a.fromMicros - b.fromMicros);
  const leaderBands = spans.map(({ who, token, fromMicros, toMicros, ended }): Band => {
    const name = `C${parseAddress(who).number}`;
    return {
      kind: 'leader',
      fromMicros,
      toMicros,
      term: token,
      words: `${who} acts as leader with fencing token ${token}`,
      because: ended && `then it ${ended}`,
      short: [`${name} leads`, name],
    };
  });
  const overlapBands = overlaps.map(({ who, fromMicros, toMicros }): Band => {
    const words = `${who.slice(0, -1).join(', ')} and ${who.at(-1)} act as leaders at the same time`;
    return { kind: 'two', fromMicros, toMicros, words, short: ['two leaders', 'two'] };
  });
  return [...leaderBands, ...getLeaderlessBands(spans), ...overlapBands].sort((a, b) => a.fromMicros - b.fromMicros);
}

/** The bands for the gaps between consecutive leaders. */
function getLeaderlessBands(spans: readonly ActiveSpan[]): readonly Band[] {
  const gaps: Band[] = [];
  let last: ActiveSpan | undefined;
  for (const next of [...spans, undefined]) {
    if (last?.toMicros !== undefined && (next === undefined || next.fromMicros > last.toMicros)) {
      gaps.push({
        kind: 'nobody',
        fromMicros: last.toMicros,
        toMicros: next?.fromMicros,
        words: 'nobody leads',
        because: `${last.who} ${last.ended}`,
        short: ['nobody leads', 'nobody'],
      });
    }
    const endMicros = last === undefined ? -1 : (last.toMicros ?? Number.POSITIVE_INFINITY);
    if ((next?.toMicros ?? Number.POSITIVE_INFINITY) > endMicros) last = next;
  }
  return gaps;
}

function step(lanes: LeadershipLanes, entry: Entry, view: View): LeadershipLanes {
  return isCoordinator(entry.address) ? updateBeliefs(updateOverlaps(lanes, entry, view), entry, view) : lanes;
}

function keepLatest<T>(spans: readonly T[]): readonly T[] {
  return spans.length > MAX_SPANS ? spans.slice(-MAX_SPANS) : spans;
}

function updateBeliefs(lanes: LeadershipLanes, entry: Entry, view: View): LeadershipLanes {
  const { address: who, atMicros, id } = entry;
  const process = getProcess(view, 'coordinator', who);
  const data = getLeaderData(process);
  const open = lanes.beliefs.find((item) => item.who === who && item.toMicros === undefined);
  if (data === undefined) {
    if (open === undefined) return lanes;
    const hasCrashed = process === undefined || process.status === 'crashed';
    const because = hasCrashed ? 'crashed' : (process.data?.lastEnd ?? 'lost');
    const ended = { ...open, toMicros: atMicros, because, pauses: closeLastPause(open.pauses, atMicros) } as const;
    return { ...lanes, beliefs: replaceItem(lanes.beliefs, open, ended) };
  }
  const token = data.token ?? 0;
  // The token changed: close this span and open a new one.
  if (open !== undefined && token !== open.token) {
    const ended = {
      ...open,
      toMicros: atMicros,
      because: 'newToken',
      pauses: closeLastPause(open.pauses, atMicros),
    } as const;
    return updateBeliefs({ ...lanes, beliefs: replaceItem(lanes.beliefs, open, ended) }, entry, view);
  }
  if (open === undefined) {
    const begun: Belief = {
      who,
      token,
      fromMicros: atMicros,
      toMicros: undefined,
      because: undefined,
      pauses: [],
      entryId: id,
    };
    return { ...lanes, beliefs: keepLatest([...lanes.beliefs, begun]) };
  }
  const isPaused = process?.status === 'paused';
  const wasPaused = open.pauses.length > 0 && open.pauses[open.pauses.length - 1]!.toMicros === undefined;
  if (isPaused === wasPaused) return lanes;
  const pauses = isPaused
    ? wasPaused
      ? open.pauses
      : keepLatest([...open.pauses, { fromMicros: atMicros, toMicros: undefined }])
    : closeLastPause(open.pauses, atMicros);
  return { ...lanes, beliefs: replaceItem(lanes.beliefs, open, { ...open, pauses }) };
}

function replaceItem<T>(all: readonly T[], item: T, replacement: T): readonly T[] {
  return all.map((other) => (other === item ? replacement : other));
}

function closeLastPause(pauses: readonly TimeInterval[], atMicros: Micros): readonly TimeInterval[] {
  const last = pauses[pauses.length - 1];
  if (last === undefined || last.toMicros !== undefined) return pauses;
  return [...pauses.slice(0, -1), { ...last, toMicros: atMicros }];
}

/** Zero-length overlaps are dropped: one leader stopped in the same instant in which the other started. */
function updateOverlaps(lanes: LeadershipLanes, entry: Entry, view: View): LeadershipLanes {
  const acting = updateActingLeaders(lanes.acting, entry, view);
  if (acting === lanes.acting) return lanes;
  const { atMicros } = entry;
  const { overlaps } = lanes;
  const who = acting.map((item) => item.who);
  const last = overlaps[overlaps.length - 1];
  const open = last?.toMicros === undefined ? last : undefined;
  if (open === undefined) {
    if (who.length < 2) return { ...lanes, acting };
    return {
      ...lanes,
      acting,
      overlaps: keepLatest([...overlaps, { fromMicros: atMicros, toMicros: undefined, who }]),
    };
  }
  const others = overlaps.slice(0, -1);
  if (who.length >= 2) {
    const all = [...open.who, ...who.filter((item) => !open.who.includes(item))];
    return { ...lanes, acting, overlaps: [...others, { ...open, who: all }] };
  }
  if (open.fromMicros === atMicros) return { ...lanes, acting, overlaps: others };
  return { ...lanes, acting, overlaps: [...others, { ...open, toMicros: atMicros }] };
}
