import type { Step } from '#engine/curriculum/step.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';
import { kubernetesDetails } from './products.ts';
import { threeLockServices } from './questions.ts';

const kubernetes: Step<LeaderElectionPresetId> = {
  kind: 'run',
  id: 'kubernetes',
  title: 'With Kubernetes’ defaults',
  preset: 'defaults-kubernetes',
  minutes: 2,
  sections: ['defaults-kubernetes'],
  say: `Kubernetes’ controllers follow this workshop’s rules: a lease of {leaseDurationMs}, a renew deadline of {renewDeadlineMs} and a retry every {retryPeriodMs}. The API server is the lock service.

Soon the leader crashes.`,
  more: [kubernetesDetails],
};

export const discuss: readonly Step<LeaderElectionPresetId>[] = [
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
      'They’re a safety margin. A leader that can’t renew stops at the deadline, before a new one starts, even if its clock is slow. Ours gets all 5 seconds. Kubernetes’ Go, C# and Java clients get only 3, because they start counting the deadline 2 seconds after the last renewal.',
    notes:
      'Let them talk in pairs, then hear two or three answers without judging them. If they disagree, press *Tools* and open “When a link fails one way”: the gap without a leader is there on purpose. If nobody makes the common mistake, move on. For experts: those 2 seconds are the retry period, for which each client’s `LeaderElector` waits after a renewal. So clock speeds may differ by 15 to 12 there, and by 15 to 10 here. The work in progress must stop within the margin too.',
    ifRunningLate: 'Hear only one answer.',
    removedFields: {
      'lease-margin':
        'In Kubernetes, a lease lasts 15 seconds and the renew deadline is 10. What are the other 5 seconds for?',
    },
    hidesRun: true,
    needs: ['slow-clock'],
    more: [
      { label: 'Run it with Kubernetes’ defaults', steps: [kubernetes] },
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
            say: 'A link fails in one direction: whatever the leader sends to the lock service is lost. The leader can still reach storage. Watch who has the crown.',
          },
          {
            kind: 'run',
            id: 'answers-lost',
            title: 'Answers get lost',
            preset: 'one-way-cut-back',
            minutes: 2,
            sections: ['one-way-cut-back'],
            say: 'This time the leader’s lease renewals reach the lock service, but the answers are lost. Watch the crown and the lock service.',
          },
        ],
      },
      { label: 'What if the lock service fails?', steps: [threeLockServices] },
    ],
  },
];
