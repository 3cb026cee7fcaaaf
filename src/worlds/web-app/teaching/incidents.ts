import type { Deck } from '#engine/curriculum/incident.ts';
import type { WebApp } from '../model/types.ts';

const remedies = {
  bulkhead: { fixId: 'bulkhead', set: { bulkhead: 1 } },
  workers: { fixId: 'limit-workers', phrase: 'Stop the background workers for now', set: { workerThreads: 0 } },
  deadlines: { fixId: 'deadlines', set: { dropsExpired: true } },
  budget: { fixId: 'retry-budget', set: { retryBudget: 0.1 } },
  servers: { fixId: 'more-servers', phrase: 'Run six app servers', set: { servers: 6 } },
} satisfies Deck<WebApp>['remedies'];

const site = {
  setup: 'sandbox-web-app',
  start: { callTimeoutMs: 15_000 },
  briefing: 'A request holds its thread while it waits for another part. After 4 s, its user gives up and retries.',
  alert: {
    text: 'The site is down',
    endText: 'Browsing works again',
    outcomeId: 'failedViews',
    threshold: 60,
    delay: 4,
  },
  trySeconds: 40,
  seeds: [1, 2, 3],
} as const;

const siteWithDeadlines = {
  ...site,
  start: { ...site.start, dropsExpired: true },
  briefing:
    'A request holds its thread while it waits for another part. This site drops one whose user is about to give up.',
} as const;

const HANG = { at: 0, press: 'hang-payments' } as const;
const IMPORT = { at: 0, command: { do: 'import', count: 1_000 } } as const;

const SERVERS_WAIT_FOR_PAYMENTS = ['fails', 'The new servers’ threads soon waited for payments too.'] as const;
const SERVERS_HELP_A_LITTLE = [
  'helps',
  'More threads served some views, but purchases kept taking those too.',
] as const;
const SERVERS_ADD_QUERIES = ['fails', 'The new servers only sent more queries to the overloaded database.'] as const;
const THREADS_WAIT_FOR_PAYMENTS = [
  'fails',
  'That unburdens the database, but the threads waited for payments.',
] as const;
const PAYMENTS_IS_FINE = ['fails', 'Payments was answering quickly, so it held hardly any threads.'] as const;

const BACKLOG_REMAINS = 'The abandoned requests in the queues would then have kept the site down on their own.';
const PURCHASES_FAIL = 'Purchases still fail until payments recovers.';

const bulkheadAndDeadlines = {
  secondCause: BACKLOG_REMAINS,
  afterword: PURCHASES_FAIL,
  options: {
    bulkhead: ['half', 'Once the stuck calls had timed out, payments no longer held the threads.'],
    deadlines: ['half', 'No more time went into requests whose users had left.'],
    workers: THREADS_WAIT_FOR_PAYMENTS,
    servers: SERVERS_WAIT_FOR_PAYMENTS,
  },
  secondMoves: {
    bulkhead: {
      clue: 'Payments no longer holds the threads, but hundreds of abandoned requests are ahead of new ones.',
      options: {
        deadlines: [
          'fixes',
          'The abandoned requests were dropped, so the free threads reached users who still waited.',
        ],
        workers: ['fails', 'The jobs were only a small part of the load. The abandoned requests still came first.'],
        servers: ['fails', 'The new servers took more retries, and then the database couldn’t keep up with those.'],
      },
    },
    deadlines: {
      clue: 'The queues are short now, but most threads are still stuck in a call.',
      options: {
        bulkhead: ['fixes', 'Once the stuck calls had timed out, most threads stayed free for browsing.'],
        workers: THREADS_WAIT_FOR_PAYMENTS,
        servers: SERVERS_HELP_A_LITTLE,
      },
    },
  },
} as const;

export const deck: Deck<WebApp, keyof typeof remedies> = {
  remedies,
  incidents: [
    {
      ...site,
      ...bulkheadAndDeadlines,
      id: 'web-1',
      title: 'Hung payments took every thread',
      canBeHard: true,
      fault: [HANG],
      seeds: [3, 7, 10],
    },
    {
      ...site,
      id: 'web-2',
      title: 'An import starved the site',
      secondCause: BACKLOG_REMAINS,
      canBeHard: true,
      seeds: [2, 6, 8],
      trySeconds: 50,
      start: { ...site.start, threads: 8, photos: 72, arrivalRatePerSecond: 19 },
      fault: [IMPORT],
      options: {
        workers: ['half', 'The import’s jobs no longer competed with the site for the database.'],
        deadlines: ['half', 'No more time went into requests whose users had left.'],
        bulkhead: PAYMENTS_IS_FINE,
        servers: SERVERS_ADD_QUERIES,
      },
      secondMoves: {
        workers: {
          clue: 'The jobs have left the database, but hundreds of abandoned requests are ahead of new ones.',
          options: {
            deadlines: ['fixes', 'The abandoned requests were dropped, so the database served users who still waited.'],
            bulkhead: PAYMENTS_IS_FINE,
            servers: SERVERS_ADD_QUERIES,
          },
        },
        deadlines: {
          clue: 'The queues are short now, but the site’s queries still wait behind other work.',
          options: {
            workers: ['fixes', 'Without the import’s jobs, the database answered the site’s queries in time.'],
            bulkhead: PAYMENTS_IS_FINE,
            servers: SERVERS_ADD_QUERIES,
          },
        },
      },
    },
    {
      ...site,
      id: 'web-3',
      title: 'Retries kept the site down after a stall',
      canBeHard: true,
      seeds: [1, 3, 4],
      fault: [{ at: 0, command: { do: 'pause', target: 'database', forMs: 10_000 } }],
      alert: { ...site.alert, delay: 7 },
      options: {
        deadlines: ['fixes', 'The stall was over. Without the abandoned requests, the database kept up again.'],
        workers: ['fails', 'The jobs were only a small part of the load. The abandoned requests still came first.'],
        bulkhead: PAYMENTS_IS_FINE,
        servers: SERVERS_ADD_QUERIES,
      },
    },
    {
      ...siteWithDeadlines,
      id: 'web-4',
      title: 'Traffic outgrew one app server',
      canBeHard: true,
      start: { ...siteWithDeadlines.start, servers: 1, threads: 3, arrivalRatePerSecond: 3 },
      fault: [{ at: 0, slide: 'load', to: 16 }],
      options: {
        servers: ['fixes', 'Every other part answered quickly, so the site only lacked threads.'],
        budget: ['fails', 'That cut the retries, but the new requests alone were too many for three threads.'],
        workers: ['fails', 'The database had time to spare. Requests waited for a thread, and not for a query.'],
        bulkhead: PAYMENTS_IS_FINE,
      },
    },
    {
      ...siteWithDeadlines,
      id: 'web-5',
      title: 'Hung payments took the threads, despite deadlines',
      afterword: PURCHASES_FAIL,
      canBeHard: true,
      fault: [HANG],
      options: {
        bulkhead: ['fixes', 'Once the stuck calls had timed out, most threads stayed free. Deadlines did the rest.'],
        budget: ['fails', 'That cut the retries, but new purchases alone were enough to take the threads.'],
        workers: THREADS_WAIT_FOR_PAYMENTS,
        servers: SERVERS_HELP_A_LITTLE,
      },
    },
    {
      ...siteWithDeadlines,
      id: 'web-6',
      title: 'An import starved the site, despite deadlines',
      canBeHard: true,
      seeds: [1, 4, 5],
      start: { ...siteWithDeadlines.start, photos: 72, arrivalRatePerSecond: 18 },
      fault: [IMPORT],
      options: {
        workers: ['fixes', 'Without the import’s jobs, the database answered the site’s queries in time.'],
        budget: ['fails', 'That cut the retries, but it was the import’s jobs that kept the database busy.'],
        bulkhead: PAYMENTS_IS_FINE,
        servers: SERVERS_ADD_QUERIES,
      },
    },
    {
      ...siteWithDeadlines,
      id: 'web-7',
      title: 'Payments hung during an import',
      canBeHard: true,
      seeds: [1, 3],
      fault: [IMPORT, HANG],
      secondCause: 'At the same time, an import’s jobs kept the database too busy for the site’s queries.',
      afterword: PURCHASES_FAIL,
      alert: { ...site.alert, delay: 7 },
      options: {
        bulkhead: ['half', 'Once the stuck calls had timed out, payments no longer held the threads.'],
        workers: ['half', 'The import’s jobs no longer competed with the site for the database.'],
        budget: ['fails', 'That cut the retries, but new requests alone were enough to take the threads.'],
        servers: ['fails', 'The new servers’ threads soon waited too, for payments and for the database.'],
      },
      secondMoves: {
        bulkhead: {
          clue: 'The threads have stopped waiting for payments. Now they wait for another part.',
          options: {
            workers: ['fixes', 'Without the import’s jobs, the database answered the site’s queries in time.'],
            budget: ['fails', 'That cut the retries, but it was the import’s jobs that kept the database busy.'],
            servers: SERVERS_ADD_QUERIES,
          },
        },
        workers: {
          clue: 'The database is quick again, but most threads are still stuck in a call.',
          options: {
            bulkhead: ['fixes', 'Once the stuck calls had timed out, most threads stayed free for browsing.'],
            budget: ['fails', 'That cut the retries, but new purchases alone were enough to take the threads.'],
            servers: SERVERS_HELP_A_LITTLE,
          },
        },
      },
    },
    {
      ...site,
      ...bulkheadAndDeadlines,
      id: 'web-8',
      title: 'Payments hung, and a cache restart was a distraction',
      canBeHard: true,
      seeds: [5, 11, 14],
      fault: [{ at: 0, press: 'restart-cache' }, HANG],
      alert: { ...site.alert, delay: 12 },
    },
  ],
};
