import { formatChecklist } from '../../../../curriculum/checklist.ts';
import type { Step } from '../../../../curriculum/step.ts';
import { createFixLookup } from '../../../../curriculum/verdict.ts';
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

const checklist = [
  { of: ['lose-a-like', 'atomic-update', 'save'], text: '**Lost update:** update atomically or check a version.' },
  { of: ['version-check', 'conditional-claim', 'save'], text: '**Conditional write:** check the row count.' },
  { of: ['lock-convoy'], text: '**Lock convoy:** use `SKIP LOCKED`.' },
  { of: ['unique-key'], text: '**Check, then insert:** add a unique key.' },
  { of: ['dual-write'], text: '**Dual write:** use an outbox.' },
  { of: ['relay-crashes'], text: '**Duplicates:** add an inbox.' },
];

export const reflect: readonly Step<SharedStatePresetId>[] = [
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    ...BOTH_COUNTED,
    hidesRun: true,
    part: 'takeaways',
    moreFixes: [
      // The prices of the conditional write and of SKIP LOCKED both point to it.
      { ...createFixLookup(fixTexts).getFix('expiring-claim'), of: ['conditional-claim', 'skip-locked'] },
    ],
    say: formatChecklist(checklist),
    minutes: 2,
    notes:
      'Ask: *which of these will you check first?* Then press “Keep this workshop”. With five minutes to spare, press *Tools* and open “Your own service”.',
    mentions: checklist,
    more: [{ label: 'Your own service', steps: [yourCode] }],
  },
];
