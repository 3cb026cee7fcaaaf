import type { VerdictsOf } from '#engine/curriculum/verdict.ts';
import type { DistributionPresetId } from '../library/index.ts';
import { showWorkers } from './evidence.ts';

/** Services can share a scenario, so the page adds the real setting from the run's service. */
export const cloudVerdicts = {
  'cold-start': {
    result: 'Wait cut to {metric.second.longestWaitMs}',
    tone: 'bad',
    concept: 'Cold start',
    say: 'The idle app had scaled to zero, so a request waited {metric.longestWaitMs} for a new instance. A minimum instance count keeps one ready, but you pay for it while it’s idle.',
    evidence: showWorkers('longestWait', 'With no instance left, a request waits for a new one.', [
      'scaleIn',
      'emptyPool',
      'start',
      'work',
      'wait',
    ]),
  },
  'slow-start': {
    result: '{metric.startsKilled as start} cut short so far',
    tone: 'bad',
    concept: 'Health check grace period',
    say: 'An app that’s still starting fails its health checks just like a broken one. A grace period ignores those failures, but it then takes longer to notice an app that never starts.',
    evidence: showWorkers('restartCount', 'Without a grace period, the app never finishes starting.', [
      'failedCheck',
      'healthGrace',
      'start',
      'work',
      'restart',
    ]),
  },
  'busy-scale-in': {
    result: '{metric.stopErrors as job} cut short',
    tone: 'bad',
    concept: 'Scale-in protection',
    say: 'The autoscaler only compares the load with its target, so it can remove a busy instance. Scale-in protection keeps that instance running, but you pay for it until its job ends.',
    evidence: showWorkers('failedCount', 'The autoscaler kills unprotected jobs.', ['scaleIn', 'work', 'stopError']),
  },
  'cached-address': {
    result: '{metric.stopErrors as request} failed',
    tone: 'bad',
    concept: 'DNS caching',
    say: 'The DNS record was gone, but the caller used its cached address until the TTL (time to live) expired. If the task keeps serving for longer than the TTL, no requests fail, but each stop takes longer.',
    evidence: showWorkers('failedCount', 'Requests keep coming while the address is cached.', [
      'cachedAddress',
      'down',
      'work',
      'stopError',
    ]),
  },
} satisfies Partial<VerdictsOf<DistributionPresetId>>;
