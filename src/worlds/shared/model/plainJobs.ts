import { off } from '../../../simulation/scenarios/parameterBuilder.ts';

/* The workshops' jobs are photos for an album. A replay of somebody's own service leaves that story out. */

export const plainJobsParameter = {
  plainJobs: off('Plain jobs', 'The picture shows numbered jobs, as in any service. This doesn’t affect the run.', {
    changes: 'restart',
    role: 'given',
  }),
};

type View = { readonly parameters: { readonly plainJobs?: unknown } };

export const hasPlainJobs = ({ parameters }: View): boolean => parameters.plainJobs === true;

export const getStoreName = (view: View): string => (hasPlainJobs(view) ? 'results' : 'album');
