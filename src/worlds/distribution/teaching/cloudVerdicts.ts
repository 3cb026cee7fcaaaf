import type { Verdicts } from '../../../curriculum/verdict.ts';

/** Services can share a scenario, so the page adds the real setting from the run's service. */
export const cloudVerdicts: Verdicts = {
  'cold-start': {
    result: 'Wait cut to {metric.second.longestWaitMs}',
    tone: 'bad',
    concept: 'Cold start',
    say: 'The idle app had scaled to zero, so a request waited {metric.longestWaitMs} for a new instance. A minimum keeps one ready, and you pay for it while it is idle.',
  },
  'slow-start': {
    result: '{metric.startsKilled as start} cut short so far',
    tone: 'bad',
    concept: 'Health check grace period',
    say: 'A starting app fails its health checks just like a broken one. A grace period ignores those failures, so an app that never starts is found later.',
  },
  'busy-scale-in': {
    result: '{metric.stopErrors as job} cut short',
    tone: 'bad',
    concept: 'Scale-in protection',
    say: 'The autoscaler compares the load with its target, and doesn’t ask who is busy. A protected instance stays, and you pay until the job ends.',
  },
  'cached-address': {
    result: '{metric.stopErrors as request} failed',
    tone: 'bad',
    concept: 'DNS caching',
    say: 'The record was gone, but the caller kept its cached address until the TTL was over. A task that serves for longer than that fails no request, and each stop takes longer.',
  },
};
