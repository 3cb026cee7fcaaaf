import { formatChecklist } from '#engine/curriculum/checklist.ts';
import type { Check, Step } from '#engine/curriculum/step.ts';
import { createFixLookup } from '#engine/curriculum/verdict.ts';
import { fixTexts } from '../../explanations/failures/fixTexts.ts';
import type { SharedStatePresetId } from '../../library/index.ts';

const BOTH_COUNTED = { preset: 'repeatable-read', atMs: 6_000 } as const;

const yourCode: Step<SharedStatePresetId> = {
  kind: 'ask',
  id: 'your-code',
  title: 'Your own service',
  ...BOTH_COUNTED,
  question: 'Where does your code read a row, decide, and then write? Which fix suits that place?',
  field: 'read-then-write',
  answer:
    'Use an atomic update for a sum, a version check for an edit, and a unique key for anything that must happen only once. [In the cloud](#/cloud) shows how to write them in DynamoDB, RDS, Cosmos DB, SQL Database, Firestore and Spanner.',
  minutes: 4,
  hidesRun: true,
  notes:
    'Everyone names one place, and three read theirs aloud. To reproduce the race at work, open two SQL sessions on a test database, and step them as in the first run.',
  mentions: [{ of: ['lose-a-like'], text: 'step them as in the first run', otherwise: 'run their statements in turn' }],
};

const checklist: readonly Check[] = [
  {
    of: ['lose-a-like', 'atomic-update', 'save'],
    text: '**Lost update:** where do you read a row and then write it?',
    whereToLook:
      'Look for an `UPDATE` with a value that your code computed. It needs a version check, unless the database can compute the value.',
  },
  {
    of: ['version-check', 'conditional-claim', 'save'],
    text: '**Conditional write:** does your code check the row count?',
    whereToLook:
      'Look for each `UPDATE` with a version or a status in its `WHERE`. If it changes 0 rows, another writer came first.',
  },
  {
    of: ['lock-convoy'],
    text: '**Lock convoy:** do your workers wait for the same row?',
    whereToLook: 'Look for `FOR UPDATE` without `SKIP LOCKED` in the query that picks the next job.',
  },
  {
    of: ['unique-key'],
    text: '**Check, then insert:** what stops your second insert?',
    whereToLook:
      'Look for code that asks whether a row exists before inserting it, and check that the table has a unique key.',
  },
  {
    of: ['dual-write'],
    text: '**Dual write:** do you commit and send a message separately?',
    whereToLook:
      'Look for a send just before or after a commit. A crash between the two leaves only one done, unless you use an outbox.',
  },
  {
    of: ['relay-crashes'],
    text: '**Duplicates:** what if you receive a message twice?',
    whereToLook: 'Look for an inbox, a table that stores each message’s id in the same transaction as its effect.',
  },
];

export const reflect: readonly Step<SharedStatePresetId>[] = [
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    ...BOTH_COUNTED,
    hidesRun: true,
    part: 'takeaways',
    checks: checklist,
    moreFixes: [
      // The prices of the conditional write and of SKIP LOCKED both point to it.
      { ...createFixLookup(fixTexts).getFix('expiring-claim'), of: ['conditional-claim', 'skip-locked'] },
    ],
    say: formatChecklist(checklist),
    minutes: 2,
    notes:
      'Everyone names the check that they will do first. With five minutes to spare, press *Tools* and open “Your own service”.',
    mentions: checklist,
    more: [{ label: 'Your own service', steps: [yourCode] }],
  },
];
