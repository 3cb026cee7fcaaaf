import { expect } from 'vitest';
import type { EndingKind, JobTrace, TraceRow } from '#engine/scene/jobTrace.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { readJobTrace } from '#page/features/session/cards/jobTraces.ts';
import { loadWorldCards } from '#page/features/session/cards/worldCards.ts';
import type { Session } from '#runs/playback/session.ts';
import { type ByWorld, getForWorld } from '#worlds/registry/ids.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { getPreset, openSession } from '../../../support/librarySession.ts';

type Count = (trace: JobTrace) => number;

const endings =
  (kind: EndingKind): Count =>
  ({ ending }) =>
    Number(ending?.kind === kind);
const rows =
  (matches: (row: TraceRow) => boolean): Count =>
  (trace) =>
    trace.rows.filter(matches).length;

const attempts = rows(({ kind }) => kind === 'attempt');
const duplicates = rows(({ tone }) => tone === 'duplicate');
const requests = rows(({ kind }) => kind === 'request');
const deadLetters = rows(({ ending }) => ending === 'deadLettered');
const [done, lost] = [endings('done'), endings('lost')];

/** What each job's trace adds to a meter. */
const METERS: ByWorld<Partial<Record<MetricId, Count>>> = {
  'work-queue': { attempts, duplicates, lost, completions: done, deliveries: requests, deadLettered: deadLetters },
  distribution: {
    lost,
    stored: done,
    calls: requests,
    gaveUp: rows(({ ending }) => ending === 'timedOut'),
    turnedAway: rows(({ ending }) => ending === 'rejected'),
    completions: rows(({ kind, end }) => kind === 'attempt' && end !== undefined && end.tone !== 'failed'),
  },
  'leader-election': { completions: done, jobsDoneTwice: duplicates, jobsLost: lost },
  'replicated-queue': { jobsDone: done, deadLetters: endings('deadLettered'), acknowledgedLost: lost },
  streams: { completions: done, duplicates, lost, deadLetters },
  'shared-state': { jobsDone: done, duplicates, forgotten: lost },
  'web-app': {
    served: done,
    rejected: endings('rejected'),
    failed: endings('failed'),
    abandoned: ({ ending }) => Number(ending?.kind === 'timedOut' || ending?.kind === 'unconfirmed'),
    retries: (trace) => Math.max(0, requests(trace) - 1),
  },
};

export async function openAt(preset: string, atMs: number, script?: readonly ScenarioEntry[]): Promise<Session> {
  const scenario = getPreset(preset)!;
  await loadWorldCards(scenario.world);
  const session = openSession({ ...scenario, untilMs: Math.max(atMs, scenario.untilMs), ...(script && { script }) });
  session.getState().seek(atMs * 1_000);
  return session;
}

/** Kills or freezes each process in turn. */
export async function openWithFaults(preset: string, first: 'crash' | 'pause'): Promise<Session> {
  const addresses = openSession(preset).getState().frame.view.addresses();
  const script = addresses.flatMap((target, index): ScenarioEntry[] => {
    const atMs = 6_000 + 2_700 * index;
    if ((index % 2 === 0) === (first === 'pause')) return [{ atMs, do: 'pause', target, forMs: 6_000 }];
    return [
      { atMs, do: 'crash', target },
      { atMs: atMs + 2_500, do: 'restart', target },
    ];
  });
  return openAt(preset, script.at(-1)!.atMs + 15_000, script);
}

const FIRST_CALLS = ['view cache', 'upload database', 'buy payments'];

/** In the web app, a request's work begins with its first call. */
const startsWork = (kind: string, { route, target }: TraceEntry['data']): boolean =>
  kind === 'workStarted' || (kind === 'callStarted' && FIRST_CALLS.includes(`${route} ${target}`));

/** Reads the jobs and their attempts from a replay, and so independently of the event log. */
function countAttemptsByJob(session: Session): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  session.history().replay(-1, session.getState().frame.eventCount, ({ kind, data }) => {
    const job = data.itemId ?? data.jobId ?? (data.operation as { jobId?: number } | undefined)?.jobId;
    if (typeof job === 'number') counts.set(job, (counts.get(job) ?? 0) + Number(startsWork(kind, data)));
  });
  return counts;
}

function isCovered(rows: readonly TraceRow[], fromMicros: number, untilMicros: number): boolean {
  let coveredMicros = fromMicros;
  for (const { start, end } of rows.toSorted((a, b) => a.start.atMicros - b.start.atMicros))
    if (start.atMicros <= coveredMicros) coveredMicros = Math.max(coveredMicros, end?.atMicros ?? untilMicros);
  return coveredMicros >= untilMicros;
}

/** Where time passes without a row that says why: before the job's ending, or between a span's children. */
function listGaps({ rows, startMicros, endMicros, ending }: JobTrace): readonly string[] {
  const untilMicros =
    rows.find((row) => row.ending && row.ending !== 'resumed')?.start.atMicros ?? ending?.atMicros ?? endMicros;
  const explained = rows.filter(({ kind, label }) => kind !== 'instant' && kind !== 'outage' && label !== 'Waiting');
  // A lost job waits for nothing.
  const lostMicros = ending?.kind === 'lost' ? (ending.atMicros ?? untilMicros) : Number.POSITIVE_INFINITY;
  const parents = rows.filter(({ key, start, end }) => {
    const children = explained.filter(({ parent }) => parent?.key === key);
    return (
      children.length > 0 && !isCovered(children, start.atMicros, Math.min(end?.atMicros ?? endMicros, lostMicros))
    );
  });
  return [
    ...(isCovered(explained, startMicros, untilMicros) ? [] : ['top level']),
    ...parents.map(({ label }) => label),
  ];
}

export function expectTracesToMatchMeters(session: Session): void {
  const { world, frame } = session.getState();
  const traces = [...countAttemptsByJob(session)].map(([job, started]) => {
    const trace = readJobTrace(session, job);
    expect({ job, attempts: attempts(trace), gaps: listGaps(trace) }).toEqual({ job, attempts: started, gaps: [] });
    return trace;
  });
  for (const [id, count] of Object.entries(getForWorld(METERS, world.id))) {
    const total = traces.reduce((sum, trace) => sum + count!(trace), 0);
    expect(total, id).toBe(frame.metrics.get(id as MetricId)?.value);
  }
}
