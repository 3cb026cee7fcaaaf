import type { Address, Micros } from '../../simulation/kernel/types.ts';
import type { LaneLayout } from './lanes.ts';
import { type DrawingOptions, forEachMessageLine, type MessageSymbol, placeSymbol } from './messageLines.ts';
import { getWindowWidth, type TimeWindow } from './timeWindow.ts';
import { ARRIVED, type TraceSegment } from './traceSegment.ts';

/** A job's messages within a time window. */
export type JobTraffic = {
  readonly jobId: number;
  readonly addresses: Set<Address>;
  readonly lastSentMicros: Micros;
  messageCount: number;
};

/** A window can hold a whole run, and is searched in every frame. */
const MAX_LISTED_JOBS = 500;
/** A job whose messages all lie within this first fraction of the window is about to scroll out of it. */
const LEAVING_FRACTION = 0.25;

/** The jobs that have messages in a window, the most recently active first. */
export function listJobs(
  segments: readonly TraceSegment[],
  { fromMicros, toMicros }: TimeWindow,
): readonly JobTraffic[] {
  const jobs = new Map<number, JobTraffic>();
  for (const { sent, from, to, jobIds } of segments.toReversed()) {
    if (sent.length === 0 || sent[0]! > toMicros) continue;
    for (let row = sent.length - 1; row >= 0 && sent[row]! >= fromMicros && jobs.size < MAX_LISTED_JOBS; row--) {
      if (sent[row]! > toMicros) continue;
      for (const jobId of jobIds[row] ?? []) {
        const job = jobs.get(jobId) ?? { jobId, addresses: new Set(), lastSentMicros: sent[row]!, messageCount: 0 };
        job.addresses.add(from[row]!).add(to[row]!);
        job.messageCount++;
        jobs.set(jobId, job);
      }
    }
  }
  return [...jobs.values()];
}

/** Leaves out the jobs that are about to scroll out of a window, unless there are no others. */
export function selectStayingJobs(jobs: readonly JobTraffic[], window: TimeWindow): readonly JobTraffic[] {
  const leavingMicros = window.fromMicros + LEAVING_FRACTION * getWindowWidth(window);
  const staying = jobs.filter(({ lastSentMicros }) => lastSentMicros >= leavingMicros);
  return staying.length > 0 ? staying : jobs;
}

/** The job that has met the most faulty processes, and among those the one with the most messages. */
export function chooseJob(jobs: readonly JobTraffic[], faulty: readonly Address[]): number | undefined {
  const countFaults = ({ addresses }: JobTraffic) => faulty.filter((address) => addresses.has(address)).length;
  return jobs.toSorted((a, b) => countFaults(b) - countFaults(a) || b.messageCount - a.messageCount)[0]?.jobId;
}

type Line = readonly [along1: number, across1: number, along2: number, across2: number];

export type JobPath = {
  readonly jobId: number;
  readonly messages: readonly {
    readonly line: Line;
    /** False if it only refers to the job, as an acknowledgement does. */
    readonly carriesJob: boolean;
    readonly isReply: boolean;
    readonly hasArrived: boolean;
  }[];
  /** Along a lane, from the job's arrival until it is sent on. */
  readonly stays: readonly Line[];
  readonly symbols: readonly MessageSymbol[];
};

/** All messages of one job in a window, however dense the other traffic is. */
export function layoutJobPath(
  jobId: number,
  lanes: LaneLayout,
  segments: readonly TraceSegment[],
  window: TimeWindow,
  options: DrawingOptions,
): JobPath {
  const messages: JobPath['messages'][number][] = [];
  const stays: Line[] = [];
  const symbols: MessageSymbol[] = [];
  const taken = [...options.labelBoxes];
  let arrival: { readonly along: number; readonly across: number } | undefined;
  forEachMessageLine(
    lanes,
    segments,
    window,
    { ...options, jobId },
    (segment, row, along1, across1, along2, across2, outcome) => {
      const appearance = segment.messageAppearances[row];
      const line: Line = [along1, across1, along2, across2];
      const carriesJob = appearance?.job !== undefined;
      const hasArrived = outcome === ARRIVED;
      messages.push({ line, carriesJob, isReply: appearance?.isHollow === true, hasArrived });
      if (!carriesJob) return;
      if (arrival?.across === across1) stays.push([arrival.along, across1, along1, across1]);
      if (!hasArrived) return;
      arrival = { along: along2, across: across2 };
      // A batch's card would show its first job.
      const card = appearance.job?.id === jobId ? appearance : { ...appearance, job: { id: jobId } };
      const symbol = placeSymbol(lanes, card, line, taken);
      if (symbol !== undefined) symbols.push(symbol);
    },
  );
  return { jobId, messages, stays, symbols };
}
