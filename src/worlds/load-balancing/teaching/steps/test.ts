import type { Step } from '#engine/curriculum/step.ts';
import type { DistributionPresetId } from '../../library/index.ts';
import { endARetryStorm } from '../choices.ts';
import { recoverFromAStorm } from '../goals.ts';

const endTheStorm: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'end-the-storm',
  title: 'Three in the morning',
  preset: 'end-the-storm',
  say: 'Retries are keeping the service down again, and this time you can’t change the clients. A job takes {processingMs}, and clients time out after {clientTimeoutMs}. Use the controls to help the service recover.',
  minutes: 5,
  sections: ['slow-spell'],
  goal: recoverFromAStorm,
  replaces: ['on-call'],
  removedFields: {
    'end-retry-storm':
      'The workers are fast again, but retries keep the service down. You can’t change the clients. What do you do?',
  },
  notes:
    'Everyone tries it on their own phone. Ask who added workers first: six can’t keep up with the retries. With four workers, a limit of 16 keeps the queues too long, and a limit of 1 leaves workers idle. Blocking all new jobs for ten seconds also works, if you do it early.',
  ifRunningLate: 'Play it only on the screen.',
  mentions: [{ of: ['retries'], text: 'down again, and this time you', otherwise: 'down, and you' }],
};

export const test: readonly Step<DistributionPresetId>[] = [
  {
    kind: 'run',
    id: 'retries',
    title: 'Five slow seconds',
    preset: 'slow-spell',
    side: 'second',
    say: 'A load balancer can’t control what its clients do. Here, all the workers slow down for {script.set..set}, and clients time out after {clientTimeoutMs}. On one side the clients then give up, and on the other they retry.',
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
            say: 'This is a model of a DynamoDB outage. The network between the clients and the service fails briefly. Clients time out after {clientTimeoutMs} and make up to {maxAttempts} attempts.',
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
      'When a service is down, retries have to outlast the outage. But here the retries *are* the outage. gRPC’s budget is called `retryThrottling`.',
  },
  {
    kind: 'program',
    id: 'last-level',
    title: 'Test your load balancer',
    preset: 'one-slow-worker',
    program: 'balancer',
    task: 'build',
    levels: ['bad-day'],
    minutes: 4,
    say: 'You’ve seen a [circuit breaker](circuit-breakers) skip a failing worker and try it again later. See whether your code needs one.',
    notes:
      'With two broken workers, the retry fails too. Take a worker out of rotation for about 5 s after an error, which takes three lines. If it never comes back, the last traffic spike fails. Envoy calls this outlier detection.',
    ifRunningLate: 'Leave it as homework.',
    sections: [],
    mentions: [
      {
        of: ['circuit-breaker'],
        text: 'You’ve seen a [circuit breaker](circuit-breakers) skip a failing worker and try it again later.',
        otherwise: 'A [circuit breaker](circuit-breakers) skips a failing worker and tries it again later.',
      },
    ],
    more: [{ label: 'On call: end a retry storm', steps: [endTheStorm] }],
  },
  {
    kind: 'program',
    id: 'break-it',
    title: 'Break your load balancer',
    preset: 'one-slow-worker',
    program: 'balancer',
    task: 'break',
    levels: ['free-play'],
    minutes: 3,
    say: 'Kill a worker’s machine. No [health checks](health-checks) run here, so how does your code find out? Then kill the load balancer itself.',
    notes:
      'Pairs swap laptops. With our solution, the first requests to the killed worker wait 4 s for their timeout, and succeed on another. After *Crash the process* in a worker’s menu, they fail immediately instead. Health checks would find the crash without a client’s request. When the load balancer is killed, clients time out, and no code in it can help. For that you need a standby, which Workshop 3 adds.',
    ifRunningLate: 'Try one fault, on the screen only.',
    sections: [],
  },
];
