import type { Step } from '#engine/curriculum/step.ts';
import type { SharedStatePresetId } from '../../library/index.ts';
import { overtakeTheCommit } from '../goals.ts';

export const discuss: readonly Step<SharedStatePresetId>[] = [
  {
    kind: 'run',
    id: 'slow-commit',
    title: 'A row and a job',
    preset: 'job-before-commit',
    say: 'This run has two systems. A **web app** saves each upload as a database row and sends a job to a **queue**, from inside its transaction. A **worker** then takes the job and reads that row.',
    minutes: 4.5,
    sections: ['send-order'],
    goal: overtakeTheCommit,
    more: [
      {
        label: 'Try the fix',
        steps: [
          {
            kind: 'fix',
            id: 'send-after-commit',
            title: 'Commit, then send',
            preset: 'send-after-commit',
            minutes: 2,
            sections: ['send-order'],
          },
        ],
      },
    ],
    notes:
      'First take a vote: *do you send before the commit, or after it?* Neither order is safe. In production, sending first shows up as a rare “not found” for a row that is there when you look.',
  },
  {
    kind: 'ask',
    id: 'two-writes',
    title: 'Your own two writes',
    preset: 'send-after-commit',
    atMs: 7_500,
    say: 'Think of messages, emails, payments and search indexes.',
    question: 'Where does your service save a row and also tell another system? Which comes first?',
    field: 'two-writes',
    answer:
      'Neither order is safe. If you send first, you may announce a row that is never committed. If you commit first, you may crash before announcing the row. A `catch` block can’t help, because a crashed process can’t run it.',
    misconception: 'A rollback also takes back the message.',
    minutes: 4,
    notes:
      'Two minutes in pairs. Put one example of each order on the screen, and ask: *who would notice if only one half happened?* Usually a customer, because neither system reports an error. Keep the outbox for the Test stage.',
    mentions: [{ of: ['outbox'], text: 'Keep the outbox for the Test stage.' }],
  },
];
