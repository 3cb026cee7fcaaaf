import type { Deck } from '#engine/curriculum/incident.ts';
import type { Distribution } from '../model/types.ts';

const remedies = {
  least: { fixId: 'least-outstanding', set: { dispatchPolicy: 'leastBusy' } },
  breaker: {
    fixId: 'circuit-breaker',
    phrase: 'Skip a worker for 30 s if it returns two errors in a row',
    set: { breakerOpenMs: 30_000, breakerFailures: 2 },
  },
  pings: { fixId: 'tolerant-checks', set: { healthTimeoutMs: 10_000 } },
  workers: { fixId: 'more-workers', phrase: 'Add three more workers', set: { workers: 7 } },
  budget: { fixId: 'retry-budget', set: { retryBudget: 0.1 } },
  backoff: {
    phrase: 'Make clients wait a random moment before each retry',
    set: { backoffBaseMs: 500, jitter: 'full' },
  },
} satisfies Deck<Distribution>['remedies'];

const failing = {
  setup: 'sandbox-uneven',
  start: {
    healthCheckMs: 1_000,
    whenUnhealthy: 'restart',
    healthTimeoutMs: 6_000,
    workerStartMs: 3_000,
    clientTimeoutMs: 5_000,
    arrivalRatePerSecond: 2,
  },
  briefing: 'The load balancer gives the workers jobs in turn. It restarts a worker that misses two pings in a row.',
  alert: { text: 'Requests are failing', outcomeId: 'failures', threshold: 3 },
  seeds: [1, 2, 3],
} as const;

const waiting = {
  setup: 'sandbox-overload',
  start: { maxAttempts: 4, arrivalRatePerSecond: 2.5 },
  briefing: 'Four workers each do one job a second. After 3 s without an answer, a client retries, up to three times.',
  alert: { text: 'Jobs are waiting too long', outcomeId: 'oldestWaitMs', threshold: 1_500 },
  trySeconds: 36,
  seeds: [1, 2, 3],
} as const;

export const deck: Deck<Distribution, keyof typeof remedies> = {
  remedies,
  incidents: [
    {
      ...failing,
      id: 'balancer-1',
      title: 'One worker slowed down',
      canBeHard: true,
      fault: [{ at: 0, slide: 'slow', to: 4 }],
      alert: { ...failing.alert, outcomeId: 'gaveUp', threshold: 1 },
      options: {
        least: ['fixes', 'The slow worker got a new job only when it was free, so no line formed behind it.'],
        breaker: ['fails', 'The slow worker answered late, but never returned an error, so it wasn’t skipped.'],
        pings: [
          'fails',
          'That protects a busy worker from restarts, but none was being restarted. The slow worker’s line kept growing.',
        ],
        nothing: ['fails', 'The slow worker still got every fourth job, so its line kept growing.'],
      },
    },
    {
      ...failing,
      id: 'balancer-2',
      title: 'One worker failed every job',
      canBeHard: true,
      fault: [{ at: 0, press: 'break-worker-2' }],
      options: {
        least: ['fails', 'That avoids a slow worker. This one failed its jobs so quickly that it never looked busy.'],
        breaker: ['fixes', 'After two more errors, the broken worker was skipped, and the other three did its share.'],
        pings: [
          'fails',
          'That protects a busy worker from restarts. The broken worker was answering its pings in time anyway.',
        ],
        nothing: [
          'fails',
          'The broken worker answered its pings, so it was never restarted, and failed every fourth job.',
        ],
      },
    },
    {
      ...failing,
      id: 'balancer-3',
      title: 'Health checks restarted busy workers',
      canBeHard: true,
      start: { ...failing.start, healthTimeoutMs: 1_000, clientTimeoutMs: 8_000, arrivalRatePerSecond: 1 },
      fault: [{ at: 0, slide: 'job-time', to: 3_500 }],
      options: {
        least: [
          'fails',
          'That avoids one slow worker. Here, whichever worker got a job was restarted before it could finish.',
        ],
        breaker: [
          'fails',
          'The restarts failed jobs on every worker, so one after another was skipped. Still no job got done.',
        ],
        pings: [
          'fixes',
          'The workers were only too busy to answer quickly. Without the restarts, they finished their jobs.',
        ],
        nothing: [
          'fails',
          'Each job kept its worker from answering pings, so the worker was restarted and the job failed.',
        ],
      },
    },
    {
      ...waiting,
      id: 'balancer-4',
      title: 'Retries kept a short stall going',
      canBeHard: true,
      fault: [{ at: 0, press: 'stall' }],
      alert: { ...waiting.alert, delay: 6 },
      options: {
        workers: [
          'helps',
          'The lines grew more slowly, but with every job sent four times, even seven workers couldn’t keep up.',
        ],
        budget: [
          'fixes',
          'The stall was over, and only the retries kept the workers overloaded. With few of those, the lines emptied.',
        ],
        backoff: ['fails', 'That spreads retries out, but there were just as many, so the lines kept growing.'],
        nothing: [
          'fails',
          'The stall was over, but each late answer caused a retry, which made the next answers later still.',
        ],
      },
    },
    {
      ...waiting,
      id: 'balancer-5',
      title: 'Traffic outgrew the workers',
      canBeHard: true,
      fault: [{ at: 0, slide: 'load', to: 5.5 }],
      options: {
        workers: ['fixes', 'Seven workers could do more jobs than arrived, so the lines emptied.'],
        budget: ['helps', 'That prevented a flood of retries, but the new jobs alone were too many for four workers.'],
        backoff: ['fails', 'That spreads retries out, but the new jobs alone were too many for four workers.'],
        nothing: [
          'fails',
          'More jobs arrived than four workers could do. Then clients began to retry, and the lines grew even faster.',
        ],
      },
    },
  ],
};
