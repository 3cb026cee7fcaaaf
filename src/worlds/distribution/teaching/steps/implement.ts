import type { Step } from '../../../../curriculum/step.ts';

const OVERLOADED = { preset: 'more-than-they-can-do', atMs: 17_000 };

export const implement: readonly Step[] = [
  {
    kind: 'code',
    id: 'choose-worker',
    title: 'Write the policy',
    preset: 'one-slow-worker',
    atMs: 15_000,
    exercise: 'choose-worker',
    sliders: `Find one policy and one limit for all three:

- **A slow worker:** no long wait, no rejection.
- **Videos among the photos:** no long wait, no rejection.
- **More jobs than capacity:** most jobs that can be done finish in time.`,
    minutes: 15,
    replaces: ['stress-test', 'test-settings'],
    sections: ['rule', 'attack'],
    notes: `Work in pairs: one types, and before each change the other says which check will turn green. They swap after each green check. Say: “First make one check green.” Call out the time after 5 and 10 minutes.

Nearly everybody writes the shortest queue, which is right for the slow worker. Let them watch the other run before they read a hint. The sentence to hear from the room: “the worker that fails at once has the shortest queue, so our clever rule gives it the most jobs”.

With the sliders these settings work: least outstanding requests with a limit of 5 to 9; one shared queue with 5 to 8; work stealing with 7 to 9. Two random choices works with some seeds. Round robin and random never do. Many first try no limit at all, because the first two goals are green.

In our C# programs, \`ChooseWorker\` and \`Admit\` make these two choices.

Quick pairs run the stress test, or go on to the second exercise. Or ask them: among equally busy workers, our policy takes the next in turn. *What if fifty load balancers all took the first?*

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
            say: 'Start with the overload. Clients wait for {clientTimeoutMs}, and the workers finish 2 jobs a second. How long may the queue be? Then check whether your limit rejects any job in the other two runs.',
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
  },
];
