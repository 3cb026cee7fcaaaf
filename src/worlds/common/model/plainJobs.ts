import { off } from '#engine/simulation/scenarios/parameterBuilder.ts';
import type { Terms } from '#engine/simulation/scenarios/types.ts';

/* The workshops' jobs are photos for an album. A replay of somebody's own service leaves that story out. */

export const plainJobsParameter = {
  plainJobs: off('Plain jobs', 'The picture shows numbered jobs, as in any service. This doesn’t affect the run.', {
    changes: 'restart',
    role: 'given',
  }),
};

type View = { readonly parameters: { readonly plainJobs?: unknown } };

export const hasPlainJobs = ({ parameters }: View): boolean => parameters.plainJobs === true;

/** Terms replace only the usual word. */
export const getStoreName = (view: View, terms?: Terms): string =>
  hasPlainJobs(view) && terms?.album === undefined ? 'results' : 'album';
