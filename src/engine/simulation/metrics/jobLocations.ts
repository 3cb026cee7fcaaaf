import type { Address, Command, Micros } from '../kernel/types.ts';

/** A job as listed in a location. */
export type ListedJob = {
  readonly id: number;
  readonly isPoison?: boolean;
  /** The process that holds the job. */
  readonly who?: Address;
  /** A detail for display, such as "delivered 3 times". */
  readonly words?: string;
  /** When the job returns to the queue if nothing else happens. */
  readonly backMicros?: Micros;
  /** The action that the user can take on this job. */
  readonly action?: JobAction;
};

export type JobAction = { readonly label: string; readonly command: Command };

/** A location of jobs, such as "In flight" or "Dead letters". */
export type JobLocation = {
  readonly title: string;
  readonly count: number;
  /** Fewer than `count` if the run no longer tracks them all. */
  readonly jobs: readonly ListedJob[];
  /** Actions on all the jobs in this location. */
  readonly actions?: readonly JobAction[];
};

/** How many jobs a list shows at first, and how many of the finished ones a run tracks. */
export const MAX_LISTED_JOBS = 24;

/** The jobs that may be in a location, before deduplication. */
export type LocationCandidates = {
  readonly title: string;
  /** A job that is a candidate in several locations goes to the one with the highest rank. */
  readonly rank: number;
  readonly jobs: readonly ListedJob[];
  readonly actions?: readonly JobAction[];
  /** The number of further jobs whose ids are no longer tracked. */
  readonly unnamed?: number;
  /** Omit the location while it is empty. */
  readonly isRare?: true;
};

/**
 * Assigns each job to one location, although a queue, a worker and the store may all hold a copy. Jobs for which
 * `isDone` is true are omitted.
 */
export function assignJobLocations(
  locations: readonly LocationCandidates[],
  isDone: (id: number) => boolean,
): readonly JobLocation[] {
  const taken = new Set<number>();
  const assigned = new Map<LocationCandidates, readonly ListedJob[]>();
  for (const location of locations.toSorted((a, b) => b.rank - a.rank))
    assigned.set(
      location,
      location.jobs.filter(({ id }) => !taken.has(id) && !isDone(id) && taken.add(id)),
    );
  return locations.flatMap((candidates) => {
    const location = toJobLocation({ ...candidates, jobs: assigned.get(candidates)! });
    return candidates.isRare && location.count === 0 ? [] : [location];
  });
}

export const toJobLocation = ({ title, jobs, actions, unnamed = 0 }: LocationCandidates): JobLocation => ({
  title,
  count: jobs.length + unnamed,
  jobs,
  ...(actions && { actions }),
});

/** The lost jobs, newest first. `jobs` may list fewer than `count`. */
export const lostJobs = (count: number, jobs: readonly ListedJob[]): LocationCandidates => ({
  title: 'Lost',
  rank: 1,
  jobs: jobs.toReversed(),
  unnamed: Math.max(0, count - jobs.length),
  isRare: true,
});
