import { formatCounted } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import { countCalls, countMisses, countRepeated, listJobs, type Run, sumCalls } from './measurements.ts';

/** Says how the load balancer finds out about a fault, what it does then, and what its clients notice. */
export function describeOutcome(run: Run): string {
  const calls = countCalls(run);
  const { rejected, timedOut } = countMisses(listJobs(run), run.end.nowMicros);
  const events = [
    { count: sumCalls(calls, 'timedOut'), one: 'call to a worker times out', many: 'calls to workers time out' },
    { count: sumCalls(calls, 'failed'), one: 'call fails', many: 'calls fail' },
    { count: countRepeated(run), one: 'job is retried', many: 'jobs are retried' },
    { count: rejected, one: 'job is rejected', many: 'jobs are rejected' },
  ];
  return formatList([
    ...events.filter(({ count }) => count > 0).map(({ count, one, many }) => formatCounted(count, one, many)),
    timedOut === 0 ? 'no client times out' : formatCounted(timedOut, 'client times out', 'clients time out'),
  ]);
}
