import { formatChecklist } from '#engine/curriculum/checklist.ts';
import type { Check, Detour, Step } from '#engine/curriculum/step.ts';
import { createFixLookup } from '#engine/curriculum/verdict.ts';
import { fixTexts } from '../../explanations/failures/fixTexts.ts';
import type { DistributionPresetId } from '../../library/index.ts';

/** One side is overloaded, and the other sheds load. */
const OVERLOADED = { preset: 'more-than-they-can-do', atMs: 17_000 } as const;

const policies: Step<DistributionPresetId> = {
  kind: 'read',
  id: 'policies',
  title: 'No policy is always best',
  ...OVERLOADED,
  say: 'Each policy assumes something. Round robin assumes equal workers and equal jobs. Least outstanding requests assumes that an idle worker is a healthy one. A queue without a limit assumes that clients wait for ever.',
  part: 'policies',
  minutes: 3,
  sections: ['policies'],
};

const deploy: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'deploy',
  title: 'A deploy under load',
  preset: 'errors-at-deploy',
  say: 'A deploy restarts healthy workers one by one. The load balancer hears about each [planned stop](planned-stops) {routingDelayMs} late. On one side, a worker gets SIGTERM immediately and stops accepting jobs. On the other, a **preStop hook** delays that signal.',
  minutes: 3,
  sections: ['errors-at-deploy'],
  notes:
    'Ask: *who sees a few errors at every deploy, and has stopped looking at them?* People suggest faster health checks. Those can shorten the gap, but never close it.',
  more: [
    {
      label: 'How long must the hook be?',
      steps: [
        {
          kind: 'read',
          id: 'hook-length',
          title: 'Sizing the preStop hook',
          preset: 'errors-at-deploy',
          atMs: 4_500,
          say: 'Kubernetes stops a pod and updates the routing at the same time, so the preStop hook must delay shutdown until that update is done. The pod is killed when its **grace period** ends, so that period has to cover both the hook and the remaining jobs.',
          minutes: 2,
          sections: ['errors-at-deploy'],
          notes:
            'In *Details › What if*, raise the routing delay to 5 seconds, and jobs fail again. Then set a grace period that is shorter than the hook: the worker is killed.',
        },
        {
          kind: 'run',
          id: 'scale-in',
          title: 'One worker too many',
          preset: 'scale-in',
          say: 'A worker also stops when the autoscaler removes it, which is called **scale-in**. The worker gets a grace period to finish its jobs, and is killed if it takes longer. One side has a short grace period, and the other a long one.',
          minutes: 3,
          sections: ['scale-in'],
          notes:
            'Ask: *would your dashboard show this?* Often not, because it happens when the load falls, while nobody is watching. A longer grace period costs little, because a worker exits as soon as it is done. [In the cloud](#/cloud) has the usual defaults.',
        },
      ],
    },
  ],
};

const furtherReading: Detour<DistributionPresetId> = {
  label: 'What is still open, and what to read',
  steps: [
    {
      kind: 'read',
      id: 'still-open',
      title: 'What is still open',
      ...OVERLOADED,
      say: `- If our one load balancer crashes, no job gets a worker. Workshop 3 adds a standby, with [leader election](leader-election).
- How many workers do you need? See [autoscaling](auto-scaling).
- A simulation fails only in ways that we’ve thought of. See [Not modelled](#/limits).`,
      minutes: 1,
      hidesRun: true,
    },
    {
      kind: 'read',
      id: 'reading',
      title: 'What to read',
      ...OVERLOADED,
      say: `- [The Power of Two Choices in Randomized Load Balancing](https://www.eecs.harvard.edu/~michaelm/postscripts/mythesis.pdf), by Michael Mitzenmacher: why comparing two workers is nearly as good as comparing all.
- [Addressing Cascading Failures](https://sre.google/sre-book/addressing-cascading-failures/), in Google’s SRE book: overload in practice.
- [Further reading](#/reading) has more.`,
      minutes: 1,
      hidesRun: true,
    },
  ],
};

const { getFix } = createFixLookup(fixTexts);

const checklist: readonly Check[] = [
  {
    of: ['slow-worker', 'build'],
    text: '**Uneven load:** does your slowest worker get fewer requests?',
    whereToLook:
      'Look for your load balancer’s policy. Round robin gives every worker the same share, but least outstanding requests doesn’t.',
  },
  {
    of: ['circuit-breaker', 'last-level'],
    text: '**Fast errors:** what takes your failing worker out of rotation?',
    whereToLook:
      'Look for a circuit breaker, passive health checks or outlier detection, and check that it counts a 500 as a failure.',
  },
  {
    of: ['build-failures'],
    text: '**Crashes:** do your calls time out and try another worker?',
    whereToLook: 'Look for the timeout and the retry policy in your client or proxy.',
  },
  {
    of: ['overload', 'backpressure', 'build-overload'],
    text: '**Overload:** does your queue have a limit?',
    whereToLook:
      'Look for a queue length or a concurrency limit. Keep it below the rate at which you finish jobs, times how long a client will wait.',
  },
  {
    of: ['retries'],
    text: '**Metastable failure:** do your retries have a budget?',
    whereToLook:
      'Look for every layer that retries, such as the SDK, your code and the proxy. Without a budget, their attempts multiply.',
  },
];

export const reflect: readonly Step<DistributionPresetId>[] = [
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    ...OVERLOADED,
    hidesRun: true,
    part: 'takeaways',
    checks: checklist,
    moreFixes: [
      { ...getFix('least-outstanding'), of: ['build'] },
      { ...getFix('client-retries'), of: ['build-failures'] },
      { ...getFix('circuit-breaker'), of: ['last-level'] },
      { ...getFix('shed-load'), of: ['build-overload'] },
      { ...getFix('retry-budget'), of: ['retries'] },
      { ...getFix('health-checks'), of: ['circuit-breaker', 'break-it'] },
    ],
    say: formatChecklist(checklist),
    minutes: 2,
    sections: ['this-week'],
    notes: 'Ask one pair what their program still gets wrong. Everyone names the check that they will do first.',
    mentions: [...checklist, { of: ['build'], text: 'Ask one pair what their program still gets wrong.' }],
    more: [
      { label: 'Errors at every deploy', steps: [deploy] },
      { label: 'All policies in one table', steps: [policies] },
      furtherReading,
    ],
  },
];
