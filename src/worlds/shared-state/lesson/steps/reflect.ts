import type { Step } from '../../../../curriculum/step.ts';
import { createFixLookup } from '../../../../curriculum/verdict.ts';
import { fixTexts } from '../../failures/fixTexts.ts';

const BOTH_COUNTED = { preset: 'repeatable-read', atMs: 6_000 };

export const reflect: readonly Step[] = [
  {
    kind: 'run',
    id: 'isolation',
    title: 'A stricter isolation level',
    preset: 'repeatable-read',
    say: 'So far, each statement saw the latest commits: **read committed**, PostgreSQL’s default. In **repeatable read**, a whole transaction sees one snapshot. Here are the two likes again, without a version check.',
    minutes: 3,
    more: [
      {
        label: 'And with replicas?',
        steps: [
          {
            kind: 'read',
            id: 'replicas',
            title: 'And with replicas?',
            ...BOTH_COUNTED,
            say: 'This database is one machine. A **replica** can lag, so a worker may miss even a committed row: read from the primary. Other workshops show [a stale read](#/play?s=stale-read), and [a failover that leaves writes behind](#/play?s=github-2018).',
            minutes: 2,
            hidesRun: true,
            notes:
              'Leave the two runs for later. In PostgreSQL, even a synchronous replica has by default only stored a confirmed commit, and may not show it yet.',
          },
        ],
      },
    ],
    notes:
      'Ask: *does your code retry a failed transaction?* At this level, even the atomic update needs that. This is PostgreSQL’s behaviour: check what the level means in your own database. Serializable is not simulated.',
  },
  {
    kind: 'ask',
    id: 'your-code',
    title: 'Your own service',
    ...BOTH_COUNTED,
    question: 'Where does your code read a row, decide, and then write? Which fix suits that place?',
    field: 'read-then-write',
    answer:
      'For a sum, use an atomic update. For an edit, use a version. For “only once”, use a unique key. [In the cloud](#/cloud) shows how to write them in DynamoDB, RDS, Cosmos DB, SQL Database, Firestore and Spanner.',
    minutes: 4,
    hidesRun: true,
    notes:
      'Everyone names one place, and three read theirs aloud. To reproduce the race at work, open two SQL sessions on a test database, and step them as in the first run.',
    slack: 'Never leave this out.',
  },
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    ...BOTH_COUNTED,
    hidesRun: true,
    part: 'takeaways',
    // The prices of the conditional write and of SKIP LOCKED both point to it.
    moreFixes: [createFixLookup(fixTexts).getFix('expiring-claim')],
    say: `- **Lost update:** add atomically, or check a version.
- **Conditional write:** check the row count.
- **Lock convoy:** use \`SKIP LOCKED\`.
- **Check, then insert:** add a unique key.
- **Dual write:** use an outbox.
- **Duplicates:** add an inbox.`,
    minutes: 2,
    notes: 'Ask: *which of these will you check first?* Then press “Keep this workshop”.',
  },
];
