import type { QueueLog } from '../history/log.ts';

/** The waits of the jobs whose first attempt is in the log. */
export const getFirstWaits = ({ jobs }: QueueLog): readonly number[] =>
  jobs.flatMap(({ arrivedMs, attempts: [first], unseen }) => (first && !unseen ? [first.startMs - arrivedMs] : []));

/** The share of jobs that start as they arrive. With rounded timestamps, simultaneous jobs are spread slightly apart. */
export function getZeroWaitShare(log: QueueLog): number {
  const waits = getFirstWaits(log);
  return waits.length === 0 ? 1 : waits.filter((wait) => wait <= log.precisionMs / 10).length / waits.length;
}
