import { PAIRING_NOTES } from '#engine/curriculum/facilitating.ts';
import type { Step } from '#engine/curriculum/step.ts';
import type { DistributionPresetId } from '../../library/index.ts';
import { circuitBreaker, shortRush } from './failures.ts';

const OVERLOADED = { preset: 'more-than-they-can-do', atMs: 17_000 } as const;

const policyRule: Step<DistributionPresetId> = {
  kind: 'code',
  id: 'choose-worker',
  title: 'Write the policy',
  preset: 'one-slow-worker',
  atMs: 15_000,
  exercise: 'choose-worker',
  sliders: `Find one policy and one limit that work in all three runs:

- **A slow worker:** no job waits long or is rejected.
- **Videos among the photos:** no job waits long or is rejected.
- **More jobs than capacity:** most jobs that can be done finish in time.`,
  minutes: 15,
  replaces: ['stress-test', 'test-settings'],
  sections: ['rule', 'attack'],
  notes: `Work in pairs: one types, and before each change the other says which check will turn green. They swap after each green check. Say: “First make one check green.” Call out the time after 5 and 10 minutes.

Nearly everybody writes the shortest queue, which is right for the slow worker. Let them watch the other run before they read a hint. Wait for someone to say: “the worker that fails immediately has the shortest queue, so our clever rule gives it the most jobs”.

With the sliders these settings work: least outstanding requests with a limit of 5 to 9; one shared queue with 5 to 8; work stealing with 7 to 9. Two random choices works with some seeds. Round robin and random never do. Many first try no limit at all, because the first two goals are green.

In our C# programs, \`ChooseWorker\` and \`Admit\` make these two choices.

Quick pairs run the stress test, or go on to the second exercise. Or ask them: among equally busy workers, our policy takes the next in turn. *What if fifty load balancers all took the first?* They’d all swamp the same worker.

Over 100 seeds, no slider setting meets every goal. A fifth worker helps more than any setting.`,
  ifRunningLate: 'After 10 minutes of work, read the first hint aloud.',
  more: [
    {
      label: 'A tip for the sliders',
      steps: [
        {
          kind: 'read',
          id: 'slider-tip',
          title: 'A tip for the sliders',
          ...OVERLOADED,
          say: 'Choose the concurrency limit for the overloaded run first. Clients wait for {clientTimeoutMs}, and the workers finish 2 jobs a second. Work out how long the queue can get before clients time out. Then check whether your limit rejects any job in the other two runs.',
          minutes: 1,
          sections: ['rule'],
        },
      ],
    },
    {
      label: 'Second exercise: admission control',
      steps: [
        {
          kind: 'code',
          id: 'admit',
          title: 'Accept or reject?',
          ...OVERLOADED,
          exercise: 'admit',
          minutes: 10,
          sections: ['rule'],
        },
      ],
    },
  ],
};

export const implement: readonly Step<DistributionPresetId>[] = [
  {
    kind: 'read',
    id: 'your-balancer',
    title: 'What a load balancer knows',
    preset: 'one-slow-worker',
    atMs: 15_000,
    minutes: 1,
    say: 'Now it’s your turn to write the load balancer. You can see the workers’ queues, but your code can’t. It only knows about its own calls: which are still in flight, which have failed and how long they took.',
    notes: 'Form pairs now, with one laptop each. The code carries over from level to level.',
    sections: [],
    needs: ['build'],
  },
  {
    kind: 'program',
    id: 'build',
    title: 'Build the load balancer',
    preset: 'one-slow-worker',
    program: 'balancer',
    task: 'build',
    levels: ['spread', 'slow-worker'],
    minutes: 13,
    notes: `${PAIRING_NOTES}

*Spread*, 5 minutes: take turns, and call \`forward\` without \`await\`. If a pair does only the first, ask how many calls are in flight: only one.

*Slow worker*, 8 minutes: count each worker’s calls in flight, and pick the worker with the fewest. Lower the count in a \`finally\`.`,
    ifRunningLate: 'Do *Spread* together on the screen.',
    sections: [],
    more: [{ label: 'Write a policy as one function', steps: [policyRule] }],
  },
  {
    kind: 'program',
    id: 'build-failures',
    title: 'When workers fail',
    preset: 'one-slow-worker',
    program: 'balancer',
    task: 'build',
    levels: ['broken-worker', 'dead-worker'],
    minutes: 12,
    notes:
      '*Broken worker*, 8 minutes: retry once, on another worker. The broken one has no calls in flight, so it attracts the retry too. Google’s SRE book calls this “sinkholing”. Ask: *does your dashboard count errors as fast responses?* If it does, an outage looks like an improvement.\n\n*Crashed worker*, 4 minutes: a timeout of 4 s works. Half a second fails healthy calls, and 9 s leaves no time for the retry.',
    ifRunningLate: 'Read the hint of *Broken worker* aloud at the start.',
    sections: [],
  },
  circuitBreaker,
  {
    kind: 'program',
    id: 'build-overload',
    title: 'When you are full',
    preset: 'one-slow-worker',
    program: 'balancer',
    task: 'build',
    levels: ['overload'],
    minutes: 8,
    notes:
      'Allow three calls in flight for each worker, and reject the rest immediately. This is Little’s law from Discuss: at 1 job/s and a timeout of 4 s, stay below 4. A request that is dropped without `requests.reject` leaves its client waiting.',
    ifRunningLate: 'Write it together on the screen.',
    sections: [],
    mentions: [{ of: ['your-settings'], text: ' from Discuss' }],
    more: [{ label: 'Why not add workers?', steps: [shortRush] }],
  },
];
