import { findClass } from '../jobs/detectFindings.ts';
import type { ParsedJobs } from '../jobs/jobs.ts';
import type { TrackedJob } from './jobFates.ts';

/** A line and the failure that it reports may be this far apart. */
export const SAME_FAILURE_MS = 2_000;

/** Finds a log's jobs for its error lines. Only the jobs that are asked for get an object, which saves memory. */
export class JobIndex {
  /** By group. The jobs that only an error line names have negative keys. */
  readonly tracked = new Map<number, TrackedJob>();
  private groupsById: Map<string, number[]> | undefined;

  constructor(private readonly jobs: ParsedJobs) {}

  track(group: number): TrackedJob {
    if (!this.tracked.has(group)) {
      const attempts = [...this.jobs.attempts.get(group)];
      this.tracked.set(group, {
        id: attempts[0]!.job,
        jobClass: findClass(attempts) ?? null,
        attempts,
        hasUnseenAttempts: this.jobs.unseenCounts[group]! > 0,
        disposal: attempts.at(-1)!.disposal,
        fate: 'noEnd',
      });
    }
    return this.tracked.get(group)!;
  }

  add(id: string, jobClass: string | null): TrackedJob {
    const group = -1 - this.tracked.size;
    const job: TrackedJob = {
      id,
      jobClass,
      attempts: [],
      hasUnseenAttempts: false,
      disposal: undefined,
      fate: 'noEnd',
    };
    this.tracked.set(group, job);
    this.getGroupsById().set(id, [group]);
    return job;
  }

  /** Laravel, for one, logs a row's number, but has a UUID in the payload. */
  usesIdsLike(id: string): boolean {
    const first = this.jobs.attempts.items[0];
    return first === undefined || first.job.length === id.length || this.getGroupsById().has(id);
  }

  /** Of the jobs that have had this id, the latest one that began by then. */
  findById(id: string | undefined, atMs = Number.POSITIVE_INFINITY): TrackedJob | undefined {
    const groups = id === undefined ? undefined : this.getGroupsById().get(id);
    if (groups === undefined) return undefined;
    return this.track(groups.findLast((group) => this.jobs.arrivalsMs[group]! <= atMs + SAME_FAILURE_MS) ?? groups[0]!);
  }

  private getGroupsById(): Map<string, number[]> {
    if (this.groupsById !== undefined) return this.groupsById;
    this.groupsById = new Map();
    for (const group of this.jobs.order)
      for (const id of new Set(this.jobs.attempts.get(group).map(({ job, loggedId = job }) => loggedId)))
        if (this.groupsById.get(id)?.push(group) === undefined) this.groupsById.set(id, [group]);
    return this.groupsById;
  }
}
