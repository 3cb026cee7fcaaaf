import { parseAddress } from '../../../kernel/addresses.ts';
import { getProcess } from '../../../kernel/processLookup.ts';
import type { Address, Micros } from '../../../kernel/types.ts';
import type { Band, Measure } from '../../../measures/measure.ts';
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

/** A span of true simulated time; `toMicros` is undefined while it lasts. */
export type Span = { readonly fromMicros: Micros; readonly toMicros: Micros | undefined };

/** A time during which a coordinator thought that it leads. */
export type Belief = Span & {
  readonly who: Address;
  readonly token: Token;
  /** Why it ended; undefined while it lasts. */
  readonly because: EndOfLeadership | 'crashed' | 'newToken' | undefined;
  /** While it was paused, it still thought that it leads, but could do nothing. */
  readonly pauses: readonly Span[];
  /** The trace entry with which it began. */
  readonly entryId: number;
};

/** Two or more coordinators acted as leader at once. */
export type Overlap = Span & { readonly who: readonly Address[] };

/** The lanes of the timeline, the oldest span first. */
export type Lanes = {
  readonly beliefs: readonly Belief[];
  readonly overlaps: readonly Overlap[];
  readonly acting: readonly ActingLeader[];
};

/** Keyframes contain them, so their number has a limit. */
export const SPANS_KEPT = 64;

/** When each coordinator thought that it leads, with which token, and when leaders overlapped. Only the last ones are kept. */
export const leadershipLanes: Measure<Lanes, LeaderElection> = {
  id: 'leadershipLanes',
  hears: ACTING_KINDS,
  start: { beliefs: [], overlaps: [], acting: [] },
  step,
  figures: () => [],
  bands,
};

const ENDS: { readonly [because in NonNullable<Belief['because']>]: string } = {
  deadline: 'got no answer to its renewals in time',
  rule: 'was stopped by its rule',
  lost: 'heard that it no longer holds the lease',
  released: 'was shut down cleanly',
  higherToken: 'saw a higher token',
  learned: 'heard of another leader',
  crashed: 'crashed',
  newToken: 'took a higher token',
};

/** A time during which a coordinator acted as leader. */
type Reign = Span & { readonly who: Address; readonly token: Token; readonly ended: string | undefined };

/** A leader that is paused can do nothing: it acts again when it continues, if it isn't replaced in that instant. */
function reignsOf({ who, token, fromMicros, toMicros, because, pauses }: Belief): readonly Reign[] {
  const begins = [fromMicros, ...pauses.map((pause) => pause.toMicros)];
  const ends = [...pauses.map((pause) => pause.fromMicros), toMicros];
  return begins.flatMap((begin, k): Reign[] => {
    const ended = k < pauses.length ? 'was paused' : because && ENDS[because];
    return begin === undefined || begin === ends[k]
      ? []
      : [{ who, token, fromMicros: begin, toMicros: ends[k], ended }];
  });
}

function bands({ beliefs, overlaps }: Lanes): readonly Band[] {
  const reigns = beliefs.flatMap(reignsOf).sort((a, b) => a.fromMicros - b.fromMicros);
  const alone = reigns.map(({ who, token, fromMicros, toMicros, ended }): Band => {
    const name = `C${parseAddress(who).number}`;
    return {
      kind: 'leader',
      ...{ fromMicros, toMicros, term: token },
      words: `${who} acts as leader with token ${token}`,
      because: ended && `then it ${ended}`,
      short: [`${token} · ${name} leads`, `${token} · ${name}`, String(token)],
    };
  });
  const atOnce = overlaps.map(({ who, fromMicros, toMicros }): Band => {
    const words = `${who.slice(0, -1).join(', ')} and ${who.at(-1)} act as leaders at the same time`;
    return { kind: 'two', fromMicros, toMicros, words, short: ['two lead at once', 'two'] };
  });
  return [...alone, ...leaderless(reigns), ...atOnce].sort((a, b) => a.fromMicros - b.fromMicros);
}

/** The gaps between one leader and the next. */
function leaderless(reigns: readonly Reign[]): readonly Band[] {
  const gaps: Band[] = [];
  let last: Reign | undefined;
  for (const next of [...reigns, undefined]) {
    if (last?.toMicros !== undefined && (next === undefined || next.fromMicros > last.toMicros)) {
      gaps.push({
        kind: 'nobody',
        ...{ fromMicros: last.toMicros, toMicros: next?.fromMicros },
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

function step(lanes: Lanes, entry: Entry, view: View): Lanes {
  return isCoordinator(entry.address) ? followBelief(followOverlap(lanes, entry, view), entry, view) : lanes;
}

function kept<T>(spans: readonly T[]): readonly T[] {
  return spans.length > SPANS_KEPT ? spans.slice(-SPANS_KEPT) : spans;
}

function followBelief(lanes: Lanes, entry: Entry, view: View): Lanes {
  const { address: who, atMicros, id } = entry;
  const process = getProcess(view, 'coordinator', who);
  const data = getLeaderData(process);
  const open = lanes.beliefs.find((one) => one.who === who && one.toMicros === undefined);
  if (data === undefined) {
    if (open === undefined) return lanes;
    const hasCrashed = process === undefined || process.status === 'crashed';
    const because = hasCrashed ? 'crashed' : (process.data?.lastEnd ?? 'lost');
    const ended = { ...open, toMicros: atMicros, because, pauses: closed(open.pauses, atMicros) } as const;
    return { ...lanes, beliefs: replaced(lanes.beliefs, open, ended) };
  }
  const token = data.token ?? 0;
  // From now on it leads with another token.
  if (open !== undefined && token !== open.token) {
    const ended = { ...open, toMicros: atMicros, because: 'newToken', pauses: closed(open.pauses, atMicros) } as const;
    return followBelief({ ...lanes, beliefs: replaced(lanes.beliefs, open, ended) }, entry, view);
  }
  if (open === undefined) {
    const begun: Belief = {
      ...{ who, token, fromMicros: atMicros, toMicros: undefined },
      ...{ because: undefined, pauses: [], entryId: id },
    };
    return { ...lanes, beliefs: kept([...lanes.beliefs, begun]) };
  }
  const isPaused = process?.status === 'paused';
  const wasPaused = open.pauses.length > 0 && open.pauses[open.pauses.length - 1]!.toMicros === undefined;
  if (isPaused === wasPaused) return lanes;
  const pauses = isPaused
    ? wasPaused
      ? open.pauses
      : kept([...open.pauses, { fromMicros: atMicros, toMicros: undefined }])
    : closed(open.pauses, atMicros);
  return { ...lanes, beliefs: replaced(lanes.beliefs, open, { ...open, pauses }) };
}

function replaced<T>(all: readonly T[], one: T, by: T): readonly T[] {
  return all.map((other) => (other === one ? by : other));
}

function closed(pauses: readonly Span[], atMicros: Micros): readonly Span[] {
  const last = pauses[pauses.length - 1];
  if (last === undefined || last.toMicros !== undefined) return pauses;
  return [...pauses.slice(0, -1), { ...last, toMicros: atMicros }];
}

/** An overlap without duration does not count: one leader stopped in the instant in which the other began. */
function followOverlap(lanes: Lanes, entry: Entry, view: View): Lanes {
  const acting = updateActingLeaders(lanes.acting, entry, view);
  if (acting === lanes.acting) return lanes;
  const { atMicros } = entry;
  const { overlaps } = lanes;
  const who = acting.map((one) => one.who);
  const last = overlaps[overlaps.length - 1];
  const open = last?.toMicros === undefined ? last : undefined;
  if (open === undefined) {
    if (who.length < 2) return { ...lanes, acting };
    return { ...lanes, acting, overlaps: kept([...overlaps, { fromMicros: atMicros, toMicros: undefined, who }]) };
  }
  const others = overlaps.slice(0, -1);
  if (who.length >= 2) {
    const all = [...open.who, ...who.filter((one) => !open.who.includes(one))];
    return { ...lanes, acting, overlaps: [...others, { ...open, who: all }] };
  }
  if (open.fromMicros === atMicros) return { ...lanes, acting, overlaps: others };
  return { ...lanes, acting, overlaps: [...others, { ...open, toMicros: atMicros }] };
}
