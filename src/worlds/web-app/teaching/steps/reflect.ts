import { formatChecklist } from '#engine/curriculum/checklist.ts';
import type { Check, Step } from '#engine/curriculum/step.ts';
import type { WebAppPresetId } from '../../library/index.ts';

const SITE_IS_DOWN = { preset: 'hung-payments', atMs: 24_000, hidesRun: true } as const;

const otherWorkshops: Step<WebAppPresetId> = {
  kind: 'read',
  id: 'still-open',
  title: 'What is still open',
  ...SITE_IS_DOWN,
  say: `- A retried upload can be saved twice. Workshop 1 prevents that with [idempotency](idempotency).
- An upload writes to the database and to the job queue. Workshop 6 fixes that [dual write](dual-write).
- Workshop 2 has [circuit breakers](circuit-breakers) and [retry budgets](retry-budgets), which you can also try in this playground.
- [Addressing Cascading Failures](https://sre.google/sre-book/addressing-cascading-failures/), in Google’s SRE book, covers such outages in practice.`,
  minutes: 2,
};

const checklist: readonly Check[] = [
  {
    of: ['hung-payments', 'should-start', 'late-bulkhead'],
    text: '**Slow dependency:** can one service hold all your threads?',
    whereToLook: 'Look for a timeout and a concurrency limit on each client that calls another service.',
  },
  {
    of: ['stall', 'should-start', 'late-bulkhead'],
    text: '**Abandoned requests:** does your work stop when the user leaves?',
    whereToLook: 'Look for a deadline or a cancellation token, and check that it reaches your database calls.',
  },
  {
    of: ['cold-cache'],
    text: '**Cold cache:** what protects your database without the cache?',
    whereToLook: 'Look for a limit on your request queue. Then empty the cache during a load test.',
  },
  {
    of: ['bulk-import'],
    text: '**Background jobs:** how much of your database can they take?',
    whereToLook: 'Look for the most jobs that can run at a time, across all workers and after autoscaling.',
  },
  {
    of: ['more-servers'],
    text: '**Scaling out:** can you see what your threads wait for?',
    whereToLook: 'Look for each dependency’s latency and calls in flight on your dashboards.',
  },
];

export const reflect: readonly Step<WebAppPresetId>[] = [
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    ...SITE_IS_DOWN,
    part: 'takeaways',
    checks: checklist,
    say: formatChecklist(checklist),
    minutes: 3,
    notes: 'No single fix cures every outage, and each has a cost. Everyone names the check that they will do first.',
    mentions: checklist,
    more: [{ label: 'What is still open, and what to read', steps: [otherWorkshops] }],
  },
];
