import { scaleLinear } from 'd3-scale';
import type { Address, Micros } from '../simulation/kernel/types.ts';
import type { Tone } from './scene.ts';

/** `accepted`: a cluster without workers has confirmed the job, and does nothing more with it. */
export type EndingKind =
  'done' | 'accepted' | 'unconfirmed' | 'deadLettered' | 'lost' | 'rejected' | 'timedOut' | 'failed';

/** The id and time of a trace entry. Entries share timestamps, so only ids order them. */
export type EntryPosition = { readonly id: number; readonly atMicros: Micros };

export type SpanDescription = {
  /** A `phase` is a part of an attempt. An `instant` has no duration. An `outage` is a process's freeze or downtime. */
  readonly kind: 'wait' | 'request' | 'attempt' | 'phase' | 'outage' | 'instant';
  /** Names processes by their addresses. */
  readonly label: string;
  readonly tone: Tone;
  readonly parent?: Span | undefined;
  /** The process that has the job in its memory. The span ends if it goes down. */
  readonly heldBy?: Address;
  /** A process that the span waits for, and outlives. */
  readonly dependsOn?: Address | undefined;
  /** It can go on after the job is done, as the work on an abandoned attempt does. The axis then covers it. */
  readonly canOutlastJob?: true;
  /** How the job ends at this span. `resumed` takes back an earlier ending, as a redrive does. */
  readonly ending?: EndingKind | 'resumed';
  /** What it waits for whenever none of its children is open, given the child that ended last. */
  readonly describeWait?: ((previous: Span | undefined) => string) | undefined;
  readonly logEntry?: { readonly index: number; readonly term: number };
};

export type Span = SpanDescription & {
  readonly key: number;
  readonly start: EntryPosition;
  /** It ended because its holder went down. */
  isOrphaned?: boolean;
  end?: (EntryPosition & { readonly outcome?: string | undefined; readonly tone?: Tone | undefined }) | undefined;
};

/** An ending that no process reports, so that it comes from the meters' folds. */
export type TrackedEnding =
  | { readonly kind: 'done' | 'deadLettered' | 'lost'; readonly loss?: undefined }
  | { readonly kind: 'lost'; readonly loss: Loss };

export type Loss = { readonly entryId: number; readonly atMicros: Micros; readonly because: string };

export type TraceRow = Span & { readonly depth: number };

/** A job's trace as it stands at one moment of the run. */
export type JobTrace = {
  /** Each span comes before its children. */
  readonly rows: readonly TraceRow[];
  readonly startMicros: Micros;
  /** The end of the axis. */
  readonly endMicros: Micros;
  readonly ending: { readonly kind: EndingKind; readonly atMicros?: Micros | undefined } | undefined;
};

/** Leaves out everything after `now`, because the spans may reach further than the playhead. */
export function getTraceAt(recorded: readonly Span[], now: EntryPosition, tracked?: TrackedEnding): JobTrace {
  const known = recorded
    .filter(({ start }) => start.id <= now.id)
    .map((span) => (span.end && span.end.id > now.id ? { ...span, end: undefined } : span));
  const spans = tracked ? applyTrackedEnding(known, tracked) : known;
  const ending = findEnding(spans, tracked);
  const startMicros = spans[0]?.start.atMicros ?? now.atMicros;
  const isInProgress = ending === undefined || spans.some((span) => !span.end && (span.heldBy || span.canOutlastJob));
  const lastMicros = spans
    .filter((span) => span.ending !== undefined || (span.kind !== 'instant' && span.kind !== 'outage'))
    .reduce((latest, { start, end = start }) => Math.max(latest, end.atMicros), ending?.atMicros ?? startMicros);
  const doneMicros = ending?.kind === 'done' ? ending.atMicros : undefined;
  const activeUntilMicros = isInProgress ? now.atMicros : lastMicros;
  const endMicros = doneMicros === undefined || isRepeatedAfter(spans, doneMicros) ? activeUntilMicros : doneMicros;
  return { rows: toRows(spans), startMicros, endMicros, ending };
}

/** Whether more follows the job's completion than the replies to the attempt that completed it. */
function isRepeatedAfter(spans: readonly Span[], doneMicros: Micros): boolean {
  const remaining = spans.filter(({ end }) => end === undefined || end.atMicros >= doneMicros);
  const isRepeat = ({ kind, ending, start, canOutlastJob }: Span) =>
    canOutlastJob ||
    (start.atMicros > doneMicros && (kind === 'attempt' || kind === 'request' || ending !== undefined));
  return remaining.some(isRepeat) || remaining.filter(({ kind }) => kind === 'attempt').length > 1;
}

/** How long a request or a delivery went on after its job was done, as it does until the acknowledgement arrives. */
export function getOverrunMicros({ ending }: JobTrace, { kind, start, end }: Span): Micros {
  if (kind !== 'request' || end === undefined || ending?.kind !== 'done' || ending.atMicros === undefined) return 0;
  return start.atMicros < ending.atMicros ? Math.max(0, end.atMicros - ending.atMicros) : 0;
}

/** A job that has ended waits for nothing. */
function applyTrackedEnding(spans: readonly Span[], { loss }: TrackedEnding): readonly Span[] {
  if (loss === undefined) return spans.filter(({ kind, end, parent }) => end || parent || kind !== 'wait');
  const at = { id: loss.entryId, atMicros: loss.atMicros };
  // A request goes on waiting for its reply, because its sender doesn't know of the loss.
  const isWaiting = ({ kind, parent, heldBy, dependsOn }: Span) =>
    kind === 'outage' || (kind === 'wait' && (!parent || (heldBy ?? dependsOn) !== undefined));
  const before = spans
    .filter(({ start }) => start.id <= at.id)
    .map((span) => (isWaiting(span) && (!span.end || span.end.id > at.id) ? { ...span, end: at } : span));
  const after = spans.filter((span) => span.start.id > at.id && !isWaiting(span));
  const label = `Lost: ${loss.because}`;
  return [...before, { key: -1, kind: 'instant', label, tone: 'failed', start: at, end: at }, ...after];
}

/** A job that is done stays done, whatever becomes of its other copies. */
function findEnding(spans: readonly Span[], tracked: TrackedEnding | undefined): JobTrace['ending'] {
  const done = spans.find(({ ending }) => ending === 'done');
  if (done) return { kind: 'done', atMicros: done.start.atMicros };
  if (tracked) return { kind: tracked.kind, atMicros: tracked.loss?.atMicros };
  const last = spans.findLast(({ ending }) => ending);
  if (last?.ending === undefined || last.ending === 'resumed') return undefined;
  return { kind: last.ending, atMicros: last.start.atMicros };
}

/** Such as the wait of a job that is handed on immediately. */
const isEmpty = ({ kind, start, end }: Span): boolean =>
  ['wait', 'phase', 'outage'].includes(kind) && end?.atMicros === start.atMicros && end.outcome === undefined;

const repeatsParent = (span: Span, parent: Span): boolean =>
  span.kind === 'phase' && !span.dependsOn && span.start.id === parent.start.id && span.end?.id === parent.end?.id;

/** The children of a span that is left out take its place. */
function toRows(spans: readonly Span[]): readonly TraceRow[] {
  const children = new Map<number | undefined, Span[]>(spans.map(({ key }) => [key, []]));
  const roots: Span[] = [];
  for (const span of spans) (children.get(span.parent?.key) ?? roots).push(span);
  const rows: TraceRow[] = [];
  function visit(span: Span, depth: number, parent?: Span): void {
    const isShown = !isEmpty(span) && !(parent && repeatsParent(span, parent));
    if (isShown) rows.push({ ...span, depth });
    for (const child of children.get(span.key)!) visit(child, isShown ? depth + 1 : depth, span);
  }
  for (const root of roots) visit(root, 0);
  return rows;
}

/** Enough for five attempts with their calls and delays, so that the delays can be compared. */
const MAX_UNFOLDED_ROWS = 40;
const HEAD_ROWS = 5;
const TAIL_ROWS = 8;
const MIN_FOLDED_ROWS = 5;

/** Folds the middle of a long trace, except for its first `unfolded` rows. It cuts between top-level spans if one is near. */
export function foldRows(rows: readonly TraceRow[], unfolded: number) {
  function findCut(index: number, direction: 1 | -1): number {
    const near = Array.from({ length: MIN_FOLDED_ROWS }, (_, distance) => index + direction * distance);
    return near.find((candidate) => rows[candidate]?.depth === 0) ?? index;
  }
  const from = findCut(HEAD_ROWS + unfolded, 1);
  const to = findCut(rows.length - TAIL_ROWS, -1);
  if (rows.length <= MAX_UNFOLDED_ROWS || to - from < MIN_FOLDED_ROWS) return { head: rows, folded: [], tail: [] };
  return { head: rows.slice(0, from), folded: rows.slice(from, to), tail: rows.slice(to) };
}

const MIN_AXIS_MICROS = 1_000;

/** From the time since a job's start to a percentage of the width. */
export const createSpanScale = (micros: Micros) =>
  scaleLinear([0, Math.max(MIN_AXIS_MICROS, micros)], [0, 100]).clamp(true);
