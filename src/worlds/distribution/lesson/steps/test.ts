import type { Step } from '../../../../curriculum/step.ts';
import { endARetryStorm } from '../choices.ts';

/** Before the workers turn slow. */
const CALM = { preset: 'slow-spell', atMs: 3_000 };

const stressTest: Step = {
  kind: 'test',
  id: 'stress-test',
  title: 'A hundred other days',
  ...CALM,
  exercise: 'choose-worker',
  say: 'The exercise had one slow worker and one broken one. Now each case runs a hundred times, with random arrivals. If a run fails, watch the queues just before it does. Would you ship the policy below?',
  minutes: 5,
  sections: ['attack'],
  notes:
    'Let two pairs compare. Ask: *would you ship 60 of 100, and what would you need to know first?* With the sliders, the best settings are work stealing and least outstanding requests, with a limit of 9 or 10.',
  slack: 'Stress-test one rule, on the wall.',
  more: [
    {
      label: 'If you used the sliders',
      steps: [
        {
          kind: 'read',
          id: 'test-settings',
          title: 'Test your settings',
          ...CALM,
          say: 'No setting meets every goal in every run. Random arrivals make short peaks: a loose limit lets jobs wait too long, and a tight one rejects some. A fifth worker helps more than any setting.',
          part: 'hundred',
          minutes: 3,
          sections: ['attack'],
        },
      ],
    },
  ],
};

const retries: readonly Step[] = [
  {
    kind: 'run',
    id: 'retries',
    title: 'Five slow seconds',
    preset: 'slow-spell',
    say: 'No policy controls what the clients do. Here all workers are slow for {script.set..set}, and clients time out after {clientTimeoutMs}. On one side they then give up. On the other, they retry.',
    minutes: 3,
    sections: ['slow-spell'],
    notes:
      'Without retries, all is normal again after a few seconds. A study of public incident reports found that at least 4 of 15 major AWS outages in a decade were metastable failures (Huang et al., “Metastable Failures in the Wild”, OSDI 2022).',
    more: [
      {
        label: 'It happened to AWS',
        steps: [
          {
            kind: 'run',
            id: 'aws',
            title: 'DynamoDB, 2015',
            preset: 'aws-2015',
            say: 'This is a model of a DynamoDB outage. The network between the clients and the service fails briefly. Clients time out after {clientTimeoutMs}, and make up to {maxAttempts} attempts.',
            minutes: 3,
          },
        ],
      },
    ],
  },
  {
    kind: 'fix',
    id: 'retry-budget',
    title: 'End the storm',
    preset: 'storm-cures',
    minutes: 4.5,
    sections: ['storm-cures'],
    choice: endARetryStorm,
    notes:
      'In Workshop 1 a store was down, and the attempts had to outlast the outage. Here the attempts *are* the outage. gRPC’s budget is called `retryThrottling`.',
  },
  {
    kind: 'ask',
    id: 'on-call',
    title: 'Three in the morning',
    preset: 'slow-spell',
    atMs: 18_000,
    question:
      'The workers are fast again, but retries keep the service down. You can’t change the clients. What do you do?',
    answer:
      'Cut the load until the queues are empty: set a limit, or block new jobs. At this moment, ten seconds without jobs are enough, and later you need more. Adding one worker doesn’t help.',
    misconception: 'When the cause is gone, the system recovers.',
    minutes: 3,
    sections: ['slow-spell'],
    removedFields: {
      'end-retry-storm':
        'The workers are fast again, but retries keep the service down. You can’t change the clients. What do you do?',
    },
    notes:
      'Let someone end it with the sliders: no jobs for a while, a limit of 8, or a retry budget. Restarting one server doesn’t help either, because the retries come straight back.',
    slack: 'Read the answer aloud, without the discussion.',
  },
];

const deploy: Step = {
  kind: 'run',
  id: 'deploy',
  title: 'A deploy under load',
  preset: 'errors-at-deploy',
  say: 'Healthy workers restart in turn. The load balancer learns of each [planned stop](planned-stops) after {routingDelayMs}. On one side, a worker gets SIGTERM at once and stops accepting jobs. On the other, a **preStop hook** delays that signal.',
  minutes: 3,
  sections: ['errors-at-deploy'],
  notes:
    'Ask: *who sees a few errors at every deploy, and has stopped looking at them?* People suggest faster health checks. Those can shorten the gap, but never close it.',
  slack: 'This run goes first if time is short.',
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
          say: 'Kubernetes stops a pod and updates the routing at the same time. So the hook must outlast the routing delay. It counts against the **grace period**, which has to cover the hook and the remaining jobs.',
          minutes: 2,
          sections: ['errors-at-deploy'],
          notes:
            'Raise the routing delay to 5 seconds, and jobs fail again. Then set a grace period that is shorter than the hook: the worker is killed.',
        },
        {
          kind: 'run',
          id: 'scale-in',
          title: 'One worker too many',
          preset: 'scale-in',
          say: 'A worker also stops when the autoscaler removes it, which is called **scale-in**. If it is still running after its grace period, it is killed. One side has a short grace period, and the other a long one.',
          minutes: 3,
          sections: ['scale-in'],
          notes:
            'Ask: *would your dashboard show this?* It happens when the load falls, while nobody is watching. A longer grace period costs little, because a worker exits as soon as it is done. [In the cloud](#/cloud) has the usual defaults.',
        },
      ],
    },
  ],
};

export const test: readonly Step[] = [stressTest, ...retries, deploy];
