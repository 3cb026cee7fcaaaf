import type { Step } from '../../../../curriculum/step.ts';
import { threeLockServices } from './questions.ts';

export const discuss: readonly Step[] = [
  {
    kind: 'ask',
    id: 'lease-margin',
    title: 'Kubernetes’ two numbers',
    preset: 'kill-the-coordinator',
    minutes: 3,
    sections: ['discuss'],
    question: 'In Kubernetes, a lease lasts 15 seconds and the renew deadline is 10. What are the other 5 seconds for?',
    misconception: 'They are wasted time.',
    answer:
      'They are the safety margin. The old leader must stop before a new one starts, and each counts by its own clock. 15 to 10 tolerates clock speeds that differ by a factor of 1.5.',
    notes:
      'Let them talk in pairs, then hear two or three answers without judging them. If they disagree, let a run decide: when renewals get lost, the gap without a leader is there on purpose. If nobody makes the common mistake, move on. For experts: client-go starts the deadline one retry period after the last renewal, so its real margin is 3 seconds. The work in progress must stop within that time too.',
    slack: 'Leave it out.',
    removedFields: {
      'lease-margin':
        'In Kubernetes, a lease lasts 15 seconds and the renew deadline is 10. What are the other 5 seconds for?',
    },
    hidesRun: true,
    more: [
      {
        label: 'When a link fails one way',
        steps: [
          {
            kind: 'run',
            id: 'renewals-lost',
            title: 'Renewals get lost',
            preset: 'one-way-cut',
            minutes: 2,
            sections: ['one-way-cut'],
            say: 'A link fails in one direction: whatever the leader sends to the lock service is lost. It can still reach storage. Watch the crown.',
          },
          {
            kind: 'run',
            id: 'answers-lost',
            title: 'Answers get lost',
            preset: 'one-way-cut-back',
            minutes: 2,
            sections: ['one-way-cut-back'],
            say: 'Now the other direction fails: the renewals arrive, but the answers are lost. Watch the crown and the lock service.',
          },
        ],
      },
      { label: 'What if the lock service fails?', steps: [threeLockServices] },
    ],
  },
  {
    kind: 'ask',
    id: 'your-zombie',
    title: 'Your own zombie',
    preset: 'paused-zombie',
    atMs: 13_000,
    minutes: 4,
    sections: ['discuss'],
    field: 'who-refuses',
    say: 'Write one sentence. You will see it again.',
    question:
      'Which of your processes must never run twice at the same time? An old copy of it is paused, continues a minute later, and writes. Who would refuse that write?',
    notes:
      'Everyone writes before anyone talks: a guess that isn’t written down soon turns into “I knew that”. The answers return in Reflect.',
  },
];
