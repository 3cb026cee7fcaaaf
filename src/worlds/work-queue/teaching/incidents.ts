import { BE_IDEMPOTENT, type Deck } from '#engine/curriculum/incident.ts';
import type { WorkQueue } from '../model/types.ts';

const remedies = {
  backoff: { fixId: 'backoff', set: { retryStrategy: 'exponential' } },
  timeout: { fixId: 'longer-job-timeout', set: { jobTimeoutMs: 10_000 } },
  pace: {
    fixId: 'dispatch-rate',
    phrase: 'Let the queue deliver at most two jobs a second',
    set: { dispatchRatePerSecond: 2 },
  },
  workers: { fixId: 'more-workers', set: { workers: 8 } },
  renew: { fixId: 'heartbeat', set: { heartbeatMs: 1_000 } },
  dedupe: {
    fixId: 'deduplicate',
    phrase: 'Let the queue ignore an upload that it has already seen',
    set: { deduplicationMs: 300_000 },
  },
} satisfies Deck<WorkQueue>['remedies'];

const deadLetters = {
  setup: 'sandbox-retries',
  start: {
    jobTimeoutMs: 1_500,
    retryStrategy: 'requeue',
    maxAttempts: 3,
    maxReceiveCount: 3,
    returnTo: 'front',
    arrivalRatePerSecond: 1,
  },
  briefing: 'Each job calls the photo store. It gets three tries of at most 1.5 s, with no wait between them.',
  alert: { text: 'Jobs are ending up as dead letters', outcomeId: 'deadLetters', threshold: 1 },
  seeds: [1, 2, 3],
} as const;

const duplicates = {
  setup: 'sandbox-retries',
  start: { arrivalRatePerSecond: 0.5, submitTimeoutMs: 2_000 },
  briefing: 'The producer resends an upload after 2 s without a reply. The queue redelivers a job after 4 s.',
  alert: { text: 'Jobs are being done twice', outcomeId: 'duplicates', threshold: 1 },
  afterword: BE_IDEMPOTENT,
  seeds: [1, 2, 3],
} as const;

export const deck: Deck<WorkQueue, keyof typeof remedies> = {
  remedies,
  incidents: [
    {
      ...deadLetters,
      id: 'queue-1',
      title: 'The photo store kept going down',
      fault: [
        { at: 0, press: 'outage' },
        { at: 4, press: 'outage' },
      ],
      repeatAfter: 6,
      options: {
        backoff: ['fixes', 'The waits outlasted each outage, so jobs still had a try left when the store came back.'],
        timeout: [
          'fails',
          'That helps jobs that need longer. These were refused immediately, and used up their tries during each outage.',
        ],
        pace: [
          'fails',
          'That protects an overloaded store. This one was down, and jobs still used up their tries before it came back.',
        ],
        workers: [
          'fails',
          'More workers help when jobs wait for one. These jobs failed because the store was down, whoever ran them.',
        ],
      },
    },
    {
      ...deadLetters,
      id: 'queue-2',
      title: 'Jobs outgrew their timeout',
      canBeHard: true,
      start: { ...deadLetters.start, arrivalRatePerSecond: 0.6 },
      trySeconds: 36,
      fault: [{ at: 0, slide: 'job-time', to: 2_000 }],
      options: {
        backoff: [
          'fails',
          'Waiting helps if the trouble passes. These jobs were too long on every try, so they only failed later.',
        ],
        timeout: ['fixes', 'The jobs only needed more than 1.5 s. With time to finish, they succeeded.'],
        pace: [
          'fails',
          'That protects an overloaded store, but the store was fine. Every try was still stopped after 1.5 s.',
        ],
        workers: ['fails', 'More workers help when jobs wait for one. Every try was still stopped after 1.5 s.'],
      },
    },
    {
      ...deadLetters,
      id: 'queue-3',
      title: 'Traffic spikes exceeded the store’s rate limit',
      start: { ...deadLetters.start, dependencyRatePerSecond: 2, processingMs: 200, failAfterMs: 100, linkMs: 50 },
      fault: [
        { at: 0, slide: 'load', to: 6 },
        { at: 4, slide: 'load', to: 0.5 },
      ],
      repeatAfter: 13,
      alert: { ...deadLetters.alert, delay: 1 },
      options: {
        backoff: [
          'helps',
          'Some retries now came after the spike, but others still met the store’s limit, and ran out of tries.',
        ],
        timeout: [
          'fails',
          'That helps jobs that need longer. These were refused immediately, because the store got too many calls.',
        ],
        pace: [
          'fixes',
          'Each spike now waited in the queue, where waiting doesn’t cost a try, and the store got no more calls than it allows.',
        ],
        workers: ['fails', 'More workers called the store even faster, so it refused more calls.'],
      },
    },
    {
      ...duplicates,
      id: 'queue-4',
      title: 'Jobs outlasted the visibility timeout',
      canBeHard: true,
      fault: [{ at: 0, slide: 'job-time', to: 4_000 }],
      options: {
        renew: [
          'fixes',
          'The workers kept renewing the timeout, so the queue no longer gave their unfinished jobs to others.',
        ],
        dedupe: [
          'fails',
          'That catches a producer’s resends. Each job was uploaded only once, and the queue itself delivered it again.',
        ],
        workers: [
          'fails',
          'The queue still delivered unfinished jobs again, and the extra workers did even more of them twice.',
        ],
        nothing: ['fails', 'Every job outlasted the 4 s, so the queue kept giving unfinished jobs to a second worker.'],
      },
    },
    {
      ...duplicates,
      id: 'queue-5',
      title: 'Late replies made the producer resend',
      canBeHard: true,
      fault: [{ at: 0, command: { do: 'slowLink', from: 'broker', to: 'producer-1', byMs: 2_500 } }],
      options: {
        renew: ['fails', 'That protects long jobs, but these finished in time. The copies came from the producer.'],
        dedupe: ['fixes', 'The producer still sent each upload several times, but the queue kept only the first.'],
        workers: [
          'fails',
          'More workers help with a backlog, but there was none. The producer still sent each upload several times.',
        ],
        nothing: [
          'fails',
          'The queue’s replies kept arriving too late, so the producer sent each upload several times.',
        ],
      },
    },
  ],
};
