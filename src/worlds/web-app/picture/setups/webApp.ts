import { fixSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { CREATED_JOBS, fromEntries, leftoversOf } from '../../../common/picture/leftovers.ts';
import { type SetupOutcome, total } from '../../../common/picture/outcome.ts';
import { WORDS } from '../../../common/picture/outcomeWords.ts';
import { aboutLatest, countedAre } from '../../../common/picture/playgroundAlarms.ts';
import { findButton, loadSlider } from '../../../common/picture/playgroundControls.ts';
import type { Setup } from '../../../common/picture/setup.ts';
import { ROUTE_NOUNS } from '../../explanations/eventLog.ts';
import { FAILURE_IDS, UNSERVED_KINDS } from '../../explanations/harms.ts';
import type { WebAppMetricId } from '../../model/metrics.ts';
import type { Route } from '../../model/protocol/messages.ts';
import { getUsualBacklog } from '../../model/protocol/workers.machine.ts';
import type { WebApp } from '../../model/types.ts';
import { isPaymentsHanging, webAppActions } from '../../model/userActions.ts';
import { MIN_WORKING_SHARE } from '../condition.ts';
import { webAppDares } from './dares.ts';

const failures = (route: Route, label: string, noun: string): SetupOutcome<WebApp, WebAppMetricId> => ({
  ...total('failed', FAILURE_IDS[route], label, noun, 'failed'),
  words: { event: '{} failed', noun: ROUTE_NOUNS[route] },
  gauge: { metricId: `${route}Share`, minShare: MIN_WORKING_SHARE },
  isOverload: true,
  leftovers: leftoversOf(
    fromEntries<WebApp>()(UNSERVED_KINDS, ({ data }) => (data.route === route ? data.itemId : [])),
    CREATED_JOBS,
  ),
  findSubject: (recent) => aboutLatest(recent, UNSERVED_KINDS, ({ data }) => data.route === route),
});

const ALL_ROUTES = ['served', ...Object.values(FAILURE_IDS)];
/** A fix that contains hung payments gives up on purchases to save the rest. */
const OTHER_ROUTES = ['served', 'failedViews', 'failedUploads'];

export const webApp: Setup<WebApp, WebAppMetricId> = {
  preset: 'sandbox-web-app',
  summary: 'In this photo shop, a request blocks a thread while it waits.',
  system:
    'A photo shop’s app servers use the cache, the database, the payment provider and the job queue. A request counts as failed once its user stops retrying.',
  matchesSummary: ({ waitsAsync }) => !waitsAsync,
  normalDay: ['arrivalRatePerSecond', 'servers', 'threads', 'queryMs', 'paymentMs', 'callTimeoutMs', 'clientTimeoutMs'],
  matchesSystem: () => true,
  buttons: [
    { ...findButton(webAppActions, 'hang-payments'), isOn: isPaymentsHanging },
    ...['stall-database', 'restart-cache', 'import'].map((id) => findButton(webAppActions, id)),
  ],
  cleanupButton: findButton(webAppActions, 'restart-servers'),
  sliders: [{ ...loadSlider<WebApp>({ min: 4, max: 48, step: 4 }, 'request'), label: 'Traffic' }],
  fixes: [
    fixSwitch({
      id: 'servers',
      group: 'App servers',
      detail: '6 instead of 3',
      label: 'More servers',
      subject: 'Doubling the app servers',
      purpose: 'More app servers bring more threads. Those fill up too if they all wait for the same part.',
      against: 'too few threads',
      values: { servers: [3, 6] },
      improves: ALL_ROUTES,
      caveat: 'You pay for them even while they’re idle.',
      fixIds: ['more-servers'],
    }),
    {
      id: 'timeouts',
      group: 'App servers',
      label: 'Call timeout',
      against: 'a hung call',
      about: 'This decides how long a thread waits for the database, payments or the job queue.',
      options: [
        { id: 'long', label: '30 s', values: { callTimeoutMs: 30_000, breakerFailures: 0 } },
        {
          id: 'short',
          label: '2 s',
          purpose: 'A short timeout frees a thread sooner. But each retry holds a thread for that long again.',
          values: { callTimeoutMs: 2_000, breakerFailures: 0 },
          improves: OTHER_ROUTES,
          fixIds: ['call-timeout'],
        },
        {
          id: 'breaker',
          label: '2 s and a breaker',
          subject: 'The circuit breaker',
          strength: 2,
          purpose: 'After two timeouts, a circuit breaker rejects purchases for 5 s. It doesn’t protect the database.',
          values: { callTimeoutMs: 2_000, breakerFailures: 2 },
          improves: OTHER_ROUTES,
          worsens: ['failedPurchases'],
          fixIds: ['circuit-breaker'],
        },
      ],
    },
    fixSwitch({
      id: 'bulkhead',
      group: 'App servers',
      detail: '2 threads for payments',
      label: 'Bulkhead',
      subject: 'The bulkhead',
      purpose: 'A bulkhead lets only two threads of each server wait for payments. It doesn’t clear the queues.',
      against: 'hung payments',
      values: { bulkhead: [0, 2] },
      improves: OTHER_ROUTES,
      worsens: ['failedPurchases'],
      fixIds: ['bulkhead'],
    }),
    fixSwitch({
      id: 'async',
      group: 'App servers',
      detail: 'holds no thread',
      label: 'Async waiting',
      purpose: 'With async waiting, a request holds no thread while it waits. Then nothing limits the database’s load.',
      against: 'blocked threads',
      values: { waitsAsync: [false, true] },
      improves: OTHER_ROUTES,
      fixIds: ['async-waiting'],
    }),
    fixSwitch({
      id: 'shed',
      group: 'App servers',
      detail: 'a queue of 2',
      label: 'Load shedding',
      purpose: 'Load shedding rejects a request if two already wait for a thread. It doesn’t free stuck threads.',
      against: 'overload',
      values: { queueLimit: [0, 2] },
      improves: ALL_ROUTES,
      fixIds: ['shed-load'],
    }),
    fixSwitch({
      id: 'deadlines',
      group: 'App servers',
      detail: 'drop with under 1 s left',
      label: 'Deadlines',
      isPlural: true,
      purpose: 'Deadlines drop a request whose user is about to give up. They don’t free stuck threads.',
      against: 'wasted work',
      values: { dropsExpired: [false, true] },
      improves: ALL_ROUTES,
      fixIds: ['deadlines'],
    }),
    fixSwitch({
      id: 'database',
      group: 'Database',
      detail: '4 queries instead of 2',
      label: 'Larger database',
      subject: 'The larger database',
      purpose: 'A larger database runs four queries at a time. It doesn’t help while threads wait for payments.',
      against: 'too many queries',
      values: { cores: [2, 4] },
      improves: [...ALL_ROUTES, 'backlog'],
      caveat: 'You pay for it even while it’s idle.',
      fixIds: ['larger-database'],
    }),
    {
      id: 'workers',
      group: 'Database',
      label: 'Job workers',
      against: 'a flood of jobs',
      about: 'This decides how many background jobs may use the database at a time.',
      options: [
        { id: 'all', label: 'Up to 12', values: { workerThreads: 12 } },
        {
          id: 'two',
          label: 'At most 2',
          subject: 'Limiting the workers',
          purpose: 'Two workers leave most of the database to the site. A backlog of jobs takes longer to clear.',
          values: { workerThreads: 2 },
          improves: ALL_ROUTES,
          worsens: ['backlog'],
          fixIds: ['limit-workers'],
        },
        {
          id: 'stopped',
          label: 'Stopped',
          subject: 'Stopping the workers',
          purpose: 'Stopped workers leave the database to the site. No job gets done meanwhile.',
          values: { workerThreads: 0 },
          improves: ALL_ROUTES,
          worsens: ['backlog'],
          fixIds: ['limit-workers'],
        },
      ],
    },
    fixSwitch({
      id: 'budget',
      group: 'Users',
      detail: '10% of new requests',
      label: 'Retry budget',
      purpose:
        'A retry budget allows one retry for every ten new requests. It doesn’t clear requests that already wait.',
      against: 'a retry storm',
      values: { retryBudget: [0, 0.1] },
      improves: ALL_ROUTES,
      fixIds: ['retry-budget'],
    }),
  ],
  outcomes: [
    {
      ...total('done', 'served', 'Served', 'request', 'served'),
      words: { event: '{} {were} served', noun: 'request' },
      arrival: 'request',
      rates: [
        { metricId: 'arrivalsPerSecond', label: 'new', tone: 'neutral' },
        { metricId: 'retriesPerSecond', label: 'retries', tone: 'failed' },
        { metricId: 'servedPerSecond', label: 'served', tone: 'working' },
      ],
    },
    failures('view', 'Browsing', 'view'),
    failures('upload', 'Uploading', 'upload'),
    failures('buy', 'Buying', 'purchase'),
    {
      id: 'backlog',
      label: 'Unfinished jobs',
      kind: 'waiting',
      limit: 20,
      getLimit: getUsualBacklog,
      isBacklog: true,
      noun: 'unfinished job',
      words: WORDS.backlog,
      describe: (count) => `${countedAre(count, 'job')} unfinished`,
    },
  ],
  // A fix that stops the cause leaves the abandoned requests in the queues.
  fixPairs: [
    ['bulkhead', 'deadlines'],
    ['timeouts', 'deadlines'],
    ['workers', 'deadlines'],
  ],
  dares: webAppDares,
};
