import type { Step } from '#engine/curriculum/step.ts';
import type { DistributionPresetId } from '../../library/index.ts';
import { answerInTime, makeAJobWait } from '../goals.ts';

const twoChoices: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'two-choices',
  title: 'One random pick, or two',
  preset: 'one-die-or-two',
  side: 'second',
  say: 'With many load balancers, none knows exactly how busy the workers are, so they may all pick the same “idle” one. Random picks avoid that. Here, one side picks a worker at random. The other picks two and uses the less busy one.',
  minutes: 2.5,
  sections: ['one-die-or-two'],
  notes:
    'The picture has only one load balancer, so it shows what the second pick gains, but not how several load balancers can swamp the same worker.',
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
          say: `- **YARP:** compares two random servers by default.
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

const oneQueue: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'one-queue',
  title: 'One queue or four?',
  preset: 'one-queue-or-four',
  say: 'Where should accepted jobs wait? Supermarkets have a queue at each checkout, and you pick the shortest. Airports have one queue for all desks. Here, every sixth job is a long video.',
  minutes: 3,
  sections: ['discuss'],
  notes:
    'Before the run, let pairs argue for a minute: *who is right, the airport or the supermarket?* The airport, if you care about the longest wait, because nobody gets stuck behind one long job.',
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
          question: 'A shared queue keeps the longest wait down. Why might you still give each worker its own queue?',
          answer:
            'If the shared queue fails, no worker gets jobs. It also needs room for all the jobs. And a free worker has to fetch its next job over the network, so many jobs wait a little longer.',
          misconception: 'Choosing the shortest queue is as good as having one shared queue.',
          minutes: 3,
          sections: ['discuss'],
        },
      ],
    },
  ],
};

const videoRhythm: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'video-rhythm',
  title: 'Photos and videos',
  preset: 'video-rhythm',
  say: 'The {workers} workers are equally fast and take turns. On average they can keep up, but a video takes {bigJobFactor} times as long as a photo. Choose how often a job is a video, then press *Run it*.',
  minutes: 4.5,
  goal: makeAJobWait,
  notes:
    'Everyone tries it on their own phone. The obvious choice is 3, the most videos. Run that on the screen, and ask why hardly any job waits. With four workers, every third job goes to a different worker, so they share the videos. Then ask: *which requests come in a fixed rhythm at your work?* One example is a page that makes the same calls in the same order.',
  ifRunningLate: 'Show the solution after two attempts.',
};

const pendingPod: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'pending-pod',
  title: 'The same choice in Kubernetes',
  preset: 'pending-pod',
  say: 'Here, workers are **nodes** with {nodeCpus} CPUs each, and jobs are **pods**, which can share a node. Pod 8 requests {videoCpus} CPUs, and the others request one each. Of the nodes with enough room, one side’s scheduler picks the emptiest, and the other’s picks the fullest.',
  minutes: 3,
  notes:
    'Spreading is Kubernetes’ default. The scheduler counts requests, not what the pods really use. Ask: *what does one crash cost on each side?* The packed side loses more pods with a full node.',
  ifRunningLate: 'Skip it, and say: free CPUs on different nodes don’t add up.',
};

const videos: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'videos',
  title: 'Idle workers steal jobs',
  preset: 'every-fourth-a-video',
  side: 'second',
  say: 'The workers are equally fast and take turns, but every fourth job is a long video. One side adds **work stealing**, which lets an idle worker take jobs from another worker’s queue.',
  skipsBet: true,
  minutes: 3,
  sections: ['every-fourth-a-video'],
  notes:
    'Ask: *who noticed the imbalance: the load balancer, or the idle worker?* The idle worker. The load balancer still just takes turns.',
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
          question: 'Should a busy worker push jobs to the others, or should an idle worker pull them?',
          answer:
            'Pulling leaves the effort to the idle worker, which has time to spare. But the busy worker still has to hand the jobs over, so nobody can pull them if it has crashed. The idle worker may also lack a file or cache that a job needs.',
          misconception: 'Only the load balancer can balance the load.',
          minutes: 3,
        },
        oneQueue,
        pendingPod,
      ],
    },
  ],
};

const starter: Step<DistributionPresetId> = {
  kind: 'program',
  id: 'starter',
  title: 'The load balancer’s code',
  preset: 'one-slow-worker',
  program: 'balancer',
  task: 'watch',
  levels: ['spread'],
  minutes: 2,
  say: 'This is the load balancer’s starter code. Its four healthy workers could handle all the jobs. Watch the run: how many of them get any work, and why?',
  notes:
    'Only one worker gets jobs, for two reasons. Everyone sees `workers[0]`. Few see that the loop awaits each call, so that even round robin would keep only one worker busy at a time. Leave that for the first level to show.',
  sections: [],
  mentions: [{ of: ['build'], text: 'Leave that for the first level to show.' }],
};

const policies: readonly Step<DistributionPresetId>[] = [
  {
    kind: 'run',
    id: 'slow-worker',
    title: 'One worker is slow',
    preset: 'one-slow-worker',
    say: 'Another program on its machine makes worker 3 run {script.slow.factor} times slower. Both sides of the picture get the same jobs. One uses round robin. The other uses **least outstanding requests**, which picks the worker with the fewest unfinished jobs.',
    minutes: 4,
    sections: ['one-slow-worker'],
    notes:
      'Everyone bets; then press “Show the bets”. NGINX calls the policy `least_conn`, and HAProxy `leastconn`. In a live room with time after the verdict, press *Tools* and *Playground*, because a comparison takes no faults from the phones, and switch on “Everyone may break it”. To return to the step, switch it off and press Page Up, or the back arrow in your notes.',
    mentions: [
      {
        of: ['round-robin'],
        text: 'One uses round robin.',
        otherwise: 'On one, the workers take turns (**round robin**).',
      },
    ],
    more: [
      {
        label: 'Fairness, random picks, work stealing',
        steps: [
          {
            kind: 'ask',
            id: 'fair-to-whom',
            title: 'Equal numbers',
            preset: 'one-slow-worker',
            atMs: 20_000,
            question: 'Round robin gave every worker the same number of jobs. Was that fair?',
            answer:
              'It was [fair](fairness) to the workers, but not to clients: one has waited over 8 seconds at the slow worker. With least outstanding requests, hardly anybody waited. Round robin suits short, equal requests on identical machines. [Fairness between tenants](#/play?s=noisy-tenant) is a separate problem.',
            misconception: 'It’s fair to give every worker the same number of jobs.',
            minutes: 3,
            sections: ['one-slow-worker'],
            notes: 'Jain’s fairness index, which compares the numbers of jobs, prefers round robin.',
          },
          twoChoices,
          videoRhythm,
          videos,
        ],
      },
    ],
  },
];

const overload: readonly Step<DistributionPresetId>[] = [
  {
    kind: 'run',
    id: 'overload',
    title: 'More jobs than capacity',
    preset: 'more-than-they-can-do',
    say: 'Here, {arrivalRatePerSecond as number} jobs arrive each second, but the workers can finish only 2. Clients time out after {clientTimeoutMs}, and their jobs turn grey. Choose a **concurrency limit**: while that many jobs are unfinished, the load balancer rejects new ones.',
    minutes: 4.5,
    sections: ['more-than-they-can-do'],
    notes:
      'The bar below a waiting job fills until its client times out. The album counts late results too, so it doesn’t show how many were in time. The solution compares a limit of 8 with no limit. Both sides work equally hard, so picking other workers wouldn’t have saved the side without a limit. Dropping jobs whose clients have left would help too. Ask who found the highest limit that works, and why a higher one fails: an accepted job then waits longer than its client does. The workers finish 2 jobs a second and clients wait 5 s, so the limit has to stay below 10.',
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
            question: 'Your service is at full capacity. What do you tell the next client?',
            answer:
              'Say “not now” right away, with HTTP 503 or 429. With a concurrency limit, 16 clients got that answer. Without one, 29 waited {clientTimeoutMs} for nothing. A rejected client should try later, try elsewhere or show an honest error, but never retry immediately.',
            misconception: 'Rejecting requests is bad service.',
            minutes: 3,
          },
          {
            kind: 'ask',
            id: 'other-prices',
            title: 'What else would help?',
            preset: 'more-than-they-can-do',
            atMs: 20_000,
            question:
              'When jobs arrive faster than the workers can finish them, no load balancing policy helps. What would help, and what would it cost?',
            answer:
              'More or faster workers help, but they cost money. A longer timeout only postpones the problem, because the queue keeps growing. A concurrency limit rejects some requests, but it works however large the peak is.',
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
    say: 'A full system doesn’t have to reject jobs. Both sides have a concurrency limit of {openJobsLimit} and get a burst of {itemCount} jobs. The first side rejects the extra jobs, while the second makes their senders wait until there’s room.',
    minutes: 2.5,
    sections: ['full-house', 'one-die-or-two'],
    notes:
      'Follow the queue backwards: service, gateway, phone, person. Ask: *who is at the end of that chain, and can they wait?* A batch job can wait, but a person usually gives up and tries again.',
    more: [{ label: 'Watch the starter code run', steps: [starter] }],
  },
];

export const observe: readonly Step<DistributionPresetId>[] = [...policies, ...overload];
