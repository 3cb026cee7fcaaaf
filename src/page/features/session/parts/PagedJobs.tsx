import { type ReactNode, useState } from 'react';
import { type JobLocation, type ListedJob, MAX_LISTED_JOBS } from '#engine/simulation/metrics/jobLocations.ts';
import { Button } from '../../../ui/index.ts';
import shared from './shared.module.css';

/** Each press lists this many times as many jobs, so that a few presses reach the end of a long queue. */
const GROWTH = 4;

type PagedJobsProps = {
  readonly location: Pick<JobLocation, 'count' | 'jobs'>;
  readonly children: (jobs: readonly ListedJob[]) => ReactNode;
};

/** Renders a location's first jobs, and more on request. */
export function PagedJobs({ location: { count, jobs }, children }: PagedJobsProps) {
  const [limit, setLimit] = useState(MAX_LISTED_JOBS);
  const shown = jobs.slice(0, limit);
  const nextCount = Math.min(jobs.length, limit * GROWTH) - shown.length;
  return (
    <>
      {children(shown)}
      {nextCount > 0 && (
        <Button kind="plain" size="small" onClick={() => setLimit(limit * GROWTH)}>
          {`Show ${nextCount} more`}
        </Button>
      )}
      {nextCount === 0 && shown.length > 0 && count > shown.length && (
        <p className={shared.soft}>{`and ${count - shown.length} more`}</p>
      )}
    </>
  );
}
