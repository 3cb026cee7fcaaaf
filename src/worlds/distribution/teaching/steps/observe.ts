import type { Step } from '../../../../curriculum/step.ts';
import { answerInTime, makeAJobWait } from '../goals.ts';

const twoChoices: Step = {
  kind: 'run',
  id: 'two-choices',
  title: 'One random pick, or two',
  preset: 'one-die-or-two',
  side: 'second',
  say: 'With many load balancers, none has an exact count, and all may pick the same “idle” worker. Random picks avoid that. One side picks a worker at random. The other picks two, and takes the less busy one.',
  minutes: 2.5,
  sections: ['one-die-or-two'],
  notes: 'The picture has only one load balancer, so it shows what the second pick gains, but not the stampede.',
  more: [
    {
      label: 'What does your stack use?',
      steps: [
        {
          kind: 'read',
          id: 'two-choices-at-work',
          title: 'Two choices at work',
          preset: 'one-die-or-two',
          atMs: 14_000,
          say: `- **YARP:** the default.
- **Envoy:** \`LEAST_REQUEST\` compares two random hosts.
- **NGINX:** \`random two least_conn\`.
- **Kubernetes Service:** one random pick, and only once per connection. A client that keeps its connection open stays with one pod.`,
          minutes: 1,
          sections: ['one-die-or-two'],
        },
      ],
    },
  ],
};

const oneQueue: Step = {
  kind: 'run',
  id: 'one-queue',
  title: 'One queue or four?',
  preset: 'one-queue-or-four',
  say: 'Where should accepted jobs wait? Supermarkets have a queue at each checkout, and you pick the shortest. Airports have one queue for all desks. Here, every sixth job is a long video.',
  minutes: 3,
  sections: ['discuss'],
  notes: 'Before the run, let pairs argue for a minute: *who is right, the airport or the supermarket?*',
  more: [
    {
      label: 'Why have several queues at all?',
      steps: [
        {
          kind: 'ask',
          id: 'several-queues',
          title: 'The case for several queues',
          preset: 'one-queue-or-four',
          atMs: 11_000,
          question: 'A shared queue has the shortest worst wait. What speaks for a queue at each worker?',
          answer:
            'A shared queue is one place that everyone depends on, and it must have room for all jobs. A free worker also has to fetch its next job, so many jobs wait a little longer.',
          misconception: 'Choosing the shortest queue is as good as having one.',
          minutes: 3,
          sections: ['discuss'],
        },
      ],
    },
  ],
};

const videoRhythm: Step = {
  kind: 'run',
  id: 'video-rhythm',
  title: 'Photos and videos',
  preset: 'video-rhythm',
  say: 'The {workers} workers are equal, and take turns. A video takes {bigJobFactor} times as long as a photo. You choose the share of videos. On average, the workers can keep up.',
  minutes: 4.5,
  goal: makeAJobWait,
  notes:
    'Everyone tries it on their own phone. The obvious choice is 3, the most videos. Run that on the screen, and ask why hardly any job waits. Then ask: *which requests come in a fixed rhythm at your work?*',
  ifRunningLate: 'Show the solution after two attempts.',
};

const pendingPod: Step = {
  kind: 'run',
  id: 'pending-pod',
  title: 'The same choice in Kubernetes',
  preset: 'pending-pod',
  say: 'Now each worker is a **node** with {nodeCpus} CPUs, and runs several **pods** at once. A pod requests one CPU, but pod 8 requests {videoCpus}. One scheduler picks the emptiest node with room, and the other the fullest.',
  minutes: 3,
  notes:
    'Spreading is Kubernetes’ default. The scheduler counts requests, not what the pods really use. Ask: *what does one crash cost on each side?*',
  ifRunningLate: 'Skip it, and say: free CPUs on different nodes don’t add up.',
};

const policies: readonly Step[] = [
  {
    kind: 'run',
    id: 'slow-worker',
    title: 'One worker is slow',
    preset: 'one-slow-worker',
    say: 'A backup or a noisy neighbour makes worker 3 run {script.slow.factor} times slower. Both sides get the same jobs. One uses round robin. The other uses **least outstanding requests**: it picks the worker with the fewest unfinished jobs.',
    minutes: 4,
    sections: ['one-slow-worker'],
    notes:
      'Everyone bets; then press “Show the bets”. NGINX calls the policy `least_conn`, and HAProxy `leastconn`. If there is time, play again with “Everyone may break it” on.',
    more: [
      {
        label: 'Fairness, random picks and videos',
        steps: [
          {
            kind: 'ask',
            id: 'fair-to-whom',
            title: 'Equal numbers',
            preset: 'one-slow-worker',
            atMs: 20_000,
            question: 'Round robin gave every worker the same number of jobs. Was that fair?',
            answer:
              '[Fair](fairness) to the workers, but not to the clients: by now, one has waited over 8 seconds. With unequal numbers, hardly anybody waited. Round robin suits short, equal requests on equal machines. [Fairness between tenants](#/play?s=noisy-tenant) is another matter.',
            misconception: 'Equal numbers are fair shares.',
            minutes: 3,
            sections: ['one-slow-worker'],
            notes: 'Jain’s fairness index, which compares the numbers of jobs, prefers round robin.',
          },
          twoChoices,
          videoRhythm,
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'videos',
    title: 'Idle workers steal jobs',
    preset: 'every-fourth-a-video',
    side: 'second',
    say: 'Now the workers are equal and take turns, but every fourth job is a long video. On the second side, an idle worker may take jobs from another worker’s queue. That is called **work stealing**.',
    skipsBet: true,
    minutes: 3,
    sections: ['every-fourth-a-video'],
    notes: 'Ask: *who noticed the imbalance: the load balancer, or the idle worker?*',
    more: [
      {
        label: 'Push or pull, one queue, and Kubernetes',
        steps: [
          {
            kind: 'ask',
            id: 'who-moves-work',
            title: 'Push or pull?',
            preset: 'every-fourth-a-video',
            atMs: 14_000,
            question: 'Who should move work: a worker with too much, or a worker with none?',
            answer:
              'The idle one has time to ask, and the busy one isn’t disturbed until then. But it has to answer, so nobody can steal from a crashed worker. And the new worker may lack the file or the cache.',
            misconception: 'Only the load balancer can balance the load.',
            minutes: 3,
          },
          oneQueue,
          pendingPod,
        ],
      },
    ],
  },
];

const overload: readonly Step[] = [
  {
    kind: 'run',
    id: 'overload',
    title: 'More jobs than capacity',
    preset: 'more-than-they-can-do',
    say: 'Until now there were enough workers. Here {arrivalRatePerSecond as number} jobs arrive each second, and the workers can finish 2. Clients time out after {clientTimeoutMs}, and their jobs turn grey. The load balancer rejects any job beyond its **concurrency limit**.',
    minutes: 4.5,
    sections: ['more-than-they-can-do'],
    notes:
      'The bar below a waiting job fills until its client times out. The album counts late results too, so it doesn’t show how many were in time. The solution shows a limit of 8 beside none. Both sides work equally hard, and no policy could have saved the first. Ask who found the highest limit that works, and why a higher one fails.',
    goal: answerInTime,
    more: [
      {
        label: 'Isn’t rejecting bad service?',
        steps: [
          {
            kind: 'ask',
            id: 'not-now',
            title: 'When you are full',
            preset: 'more-than-they-can-do',
            atMs: 20_000,
            question: 'You are full. What do you tell the next client?',
            answer:
              '“Not now”, at once: HTTP 503 or 429. Here 16 clients heard that. Without the limit, 29 waited {clientTimeoutMs} for nothing. A rejected client should try later or elsewhere, or show an honest message, but never retry immediately.',
            misconception: 'Rejecting requests is bad service.',
            minutes: 3,
          },
          {
            kind: 'ask',
            id: 'other-prices',
            title: 'What else would help?',
            preset: 'more-than-they-can-do',
            atMs: 20_000,
            question: 'No policy could have saved the side without a limit. What could, and at what price?',
            answer:
              'More or faster workers cost money. A longer timeout only postpones the problem, because the queue keeps growing. A limit costs some rejected requests, and works however large the peak is.',
            minutes: 3,
            sections: ['more-than-they-can-do'],
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'backpressure',
    title: 'Reject, or make them wait?',
    preset: 'full-house',
    side: 'second',
    say: 'Rejecting is not the only answer to a full system. Both sides have a limit of {openJobsLimit}, and get a burst of {itemCount} jobs. The second makes a sender wait until there is room.',
    minutes: 2.5,
    sections: ['full-house', 'one-die-or-two'],
    notes:
      'Follow the queue backwards: service, gateway, phone, person. Ask: *where does it end, and can that one wait?*',
  },
];

const starter: Step = {
  kind: 'program',
  id: 'starter',
  title: 'The load balancer’s code',
  preset: 'one-slow-worker',
  program: 'balancer',
  task: 'watch',
  levels: ['spread'],
  minutes: 2,
  say: 'The load balancer runs this code, which you will soon repair. Its four healthy workers could handle all the jobs. How many of them work, and why?',
  notes:
    'Only one works, for two reasons. Everyone sees `workers[0]`. Few see that the loop awaits each call, so that even round robin would keep only one worker busy at a time. Leave that for the first level to show.',
  sections: [],
};

export const observe: readonly Step[] = [...policies, ...overload, starter];
