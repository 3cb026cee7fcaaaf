import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, InFlight } from '#engine/simulation/kernel/types.ts';
import type { View } from '../types.ts';
import { DISPATCHER } from './addresses.ts';
import type { Job } from './job.ts';

/** A job that has not been dispatched yet. It has a `flight` while it is on its way to the dispatcher. */
export type PendingJob = { readonly job: Job; readonly flight?: InFlight };

/** The pending jobs, oldest first, and the workers that the user has picked for the first of them. */
function getPending(view: View): { readonly jobs: readonly PendingJob[]; readonly picked: readonly number[] } {
  const dispatcher = getProcess(view, DISPATCHER)?.data;
  const uploads = view
    .inFlight()
    .flatMap((flight) => (flight.message.kind === 'upload' ? [{ job: flight.message.job, flight }] : []));
  const waiting = [...(dispatcher?.waiting ?? [])].map((job) => ({ job }));
  return { jobs: [...waiting, ...uploads], picked: dispatcher?.picked ?? [] };
}

/** The jobs for which the user still has to pick a worker, the next one first. */
export function getUnassignedJobs(view: View): readonly PendingJob[] {
  const { jobs, picked } = getPending(view);
  return jobs.slice(picked.length);
}

/** The jobs that are on their way to a worker, or will be as soon as the dispatcher has them. */
export function getIncomingJobs(worker: Address, view: View): readonly Job[] {
  const { jobs, picked } = getPending(view);
  return [
    ...view.inFlight().flatMap(({ to, message }) => (to === worker && message.kind === 'job' ? [message.job] : [])),
    ...jobs
      .filter((_, i) => picked[i] !== undefined && createAddress('worker', picked[i]) === worker)
      .map(({ job }) => job),
  ];
}
