import { type Dare, needMore, needNo, typedConditions } from '../../../common/picture/dare.ts';
import type { WebAppMetricId } from '../../model/metrics.ts';
import { CACHE, DATABASE, PAYMENTS } from '../../model/protocol/messages.ts';
import type { View, WebApp } from '../../model/types.ts';
import { findPartFault } from '../statusLine.ts';

const { metric, rise, level, count, flag } = typedConditions<WebApp, WebAppMetricId>();

const USUAL = { traffic: 16, servers: 3, cores: 2 };

const usualTraffic = level(
  `Raise the traffic to at least ${USUAL.traffic} requests/s.`,
  ({ view }) => view.parameters.arrivalRatePerSecond,
  { min: USUAL.traffic },
);

/** About 120 views arrive in 10 s. */
const browsingWorks = [
  count(needNo('a failed view'), rise('failedViews'), { max: 0 }),
  count(needMore('served view'), rise('servedViews'), { min: 80 }),
];

const paymentsIsOut = flag('Make payments hang.', (view) => {
  const fault = findPartFault(view, PAYMENTS);
  return fault !== undefined && fault !== 'slow';
});

const isRunningNormally = (view: View): boolean =>
  view.rules().length === 0 &&
  view
    .addresses()
    .every((address) => view.process(address)!.status === 'up' && view.process(address)!.slowFactor === 1);

const containPayments: Dare<WebApp> = {
  id: 'contain-payments',
  say: 'Stop browsing without touching the cache or the database, then make it work again while the fault lasts.',
  actions: ['slow', 'bulkhead', 'deadlines', 'timeouts', 'async', 'budget'],
  stages: [
    {
      say: 'Make 5 views fail through payments alone',
      hint: 'Press “Hang payments”. Browsing needs the same threads, so watch them fill up.',
      countsWhile: 'only payments is broken',
      when: [
        paymentsIsOut,
        flag(
          'Repair the cache and the database.',
          (view) => !findPartFault(view, CACHE) && !findPartFault(view, DATABASE),
        ),
        count(needMore('failed view'), rise('failedViews'), { min: 5 }),
      ],
    },
    {
      say: 'Browse for 10 s while payments still hangs',
      hint: 'Switch on “Bulkhead” to keep threads free, and “Deadlines” to clear the requests that nobody waits for.',
      when: [paymentsIsOut, usualTraffic, ...browsingWorks],
      forMs: 10_000,
    },
  ],
  getLesson: () =>
    'Browsing needs the same threads as purchases. It works again now that purchases can’t keep them all.',
};

const reviveTheSite: Dare<WebApp> = {
  id: 'revive-the-site',
  say: 'Make the site stay down after its fault has ended, then bring it back without adding capacity.',
  actions: ['pause', 'restartCache', 'deadlines', 'shed'],
  mainButtonId: 'stall-database',
  stages: [
    {
      say: 'Fail 60 views while every part is healthy',
      hint: 'Press “Stall the database”, and wait until it’s back. The retries that piled up meanwhile keep it busy.',
      countsWhile: 'every part is healthy',
      when: [
        flag('Let every part run normally again.', isRunningNormally),
        level(`Lower the traffic to ${USUAL.traffic} requests/s.`, ({ view }) => view.parameters.arrivalRatePerSecond, {
          max: USUAL.traffic,
        }),
        count(needMore('failed view'), rise('failedViews'), { min: 60 }),
      ],
    },
    {
      say: 'Browse for 10 s, without more capacity',
      hint: 'Drop the requests whose users have left, with “Deadlines” or “Load shedding”.',
      when: [
        flag(
          'Go back to the usual servers and database.',
          ({ parameters }) => parameters.servers <= USUAL.servers && parameters.cores <= USUAL.cores,
        ),
        usualTraffic,
        ...browsingWorks,
      ],
      forMs: 10_000,
    },
  ],
  getLesson: () =>
    'Every part was healthy, but busy with requests that nobody waited for. That’s a metastable failure.',
};

const importQuietly: Dare<WebApp> = {
  id: 'import-quietly',
  say: 'Work through a bulk import while browsing keeps working.',
  actions: ['import', 'workers', 'database'],
  mainButtonId: 'import',
  stages: [
    {
      say: 'Have 150 unfinished jobs',
      hint: 'Import the jobs. They all need the database that the site uses too.',
      when: [level('Add jobs until 150 are unfinished.', metric('backlog'), { min: 150 })],
    },
    {
      say: 'Finish 20 jobs in 15 s, and fail no view',
      hint: 'Set “Job workers” to “At most 2”. If the site is down, switch on “Deadlines” too.',
      when: [
        usualTraffic,
        level('Add jobs until 100 are unfinished.', metric('backlog'), { min: 100 }),
        ...browsingWorks,
        count(needMore('finished job'), rise('jobsDone'), { min: 20 }),
      ],
      forMs: 15_000,
    },
  ],
  getLesson: () =>
    'Background jobs share the database with the site. Both got their work done, because the jobs left enough of it for browsing.',
};

export const webAppDares = [containPayments, reviveTheSite, importQuietly] as const;
