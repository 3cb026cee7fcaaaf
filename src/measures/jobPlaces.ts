import type { Address, Command, Micros } from '../kernel/types.ts';

/** A job in its place. */
export type JobThere = {
  readonly id: number;
  readonly isPoison?: boolean;
  /** The process that has it. */
  readonly who?: Address;
  /** More about it: "delivered 3 times". */
  readonly words?: string;
  /** When it goes back to the queue if nothing happens. */
  readonly backMicros?: Micros;
  /** What you can do with it here. */
  readonly action?: JobAction;
};

export type JobAction = { readonly label: string; readonly command: Command };

/** A place where jobs can be: "In flight", "Dead letters". */
export type JobPlace = {
  readonly title: string;
  readonly count: number;
  /** The first of them, at most `JOBS_LISTED`. */
  readonly jobs: readonly JobThere[];
  /** What you can do with all of them. */
  readonly actions?: readonly JobAction[];
};

export const JOBS_LISTED = 24;

/** All who may be in a place, before it is known who is there. */
export type Candidates = {
  readonly title: string;
  /** A job that several places know is where this is highest. */
  readonly rank: number;
  readonly jobs: readonly JobThere[];
  readonly actions?: readonly JobAction[];
  /** Jobs that are there, and no longer known by name. */
  readonly unnamed?: number;
  /** Left out while it is empty. */
  readonly isRare?: true;
};

/** Puts each job into one place, though a queue, a worker and the store may all have a copy of it. `isDone`: it has its result. */
export function inOnePlace(places: readonly Candidates[], isDone: (id: number) => boolean): readonly JobPlace[] {
  const taken = new Set<number>();
  const here = new Map<Candidates, readonly JobThere[]>();
  for (const place of places.toSorted((a, b) => b.rank - a.rank))
    here.set(
      place,
      place.jobs.filter(({ id }) => !taken.has(id) && !isDone(id) && taken.add(id)),
    );
  return places.flatMap((place): readonly JobPlace[] => {
    const { title, actions, unnamed = 0, isRare } = place;
    const jobs = here.get(place)!;
    const count = jobs.length + unnamed;
    if (isRare && count === 0) return [];
    return [{ title, count, jobs: jobs.slice(0, JOBS_LISTED), ...(actions && { actions }) }];
  });
}

export function times(count: number): string {
  return count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`;
}

/** The lost jobs, the latest first. Only some of them are known by name. */
export const lostJobs = (count: number, jobs: readonly JobThere[]): Candidates => ({
  title: 'Lost',
  rank: 1,
  jobs: jobs.toReversed(),
  unnamed: Math.max(0, count - jobs.length),
  isRare: true,
});
