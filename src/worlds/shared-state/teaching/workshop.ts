import { createPlaygroundStep } from '#engine/curriculum/playgroundStep.ts';
import { withFinale } from '#engine/curriculum/shiftStep.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { SharedStatePresetId } from '../library/index.ts';
import { playgrounds } from '../picture/playground.ts';
import { challenge } from './challenge.ts';
import { context } from './steps/context.ts';
import { discuss } from './steps/discuss.ts';
import { implement } from './steps/implement.ts';
import { observe } from './steps/observe.ts';
import { reflect } from './steps/reflect.ts';
import { test } from './steps/test.ts';
import { verdicts } from './verdicts.ts';

const shift = { 'database-1': 1, 'database-4': 1, 'database-2': 1 };
const playground = createPlaygroundStep(playgrounds[0]!.preset);

export const workshop: WorkshopContent<SharedStatePresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: withFinale(reflect, shift, playground) },
  verdicts,
  challenge,
  shortPlans: {
    45: [
      'lose-a-like',
      'version-check',
      'atomic-update',
      'slow-commit',
      'save',
      'dual-write',
      'outbox',
      'recap',
      'shift',
    ],
    20: ['lose-a-like', 'version-check', 'dual-write', 'outbox', 'recap'],
  },
  csharp: {
    'slow-commit': { minutes: 4, note: 'To leave time for C#, leave out the vote before the run.' },
    save: { minutes: 15 },
    outbox: { minutes: 3.5, note: 'To leave time for C#, run only one wrong fix before the right one.' },
  },
  contingencies: [
    {
      when: '“We use transactions, so we are safe.”',
      then: '“So do these two apps. Which isolation level do you use?” At read committed, PostgreSQL’s default, a transaction alone doesn’t prevent a lost update.',
      of: ['lose-a-like'],
    },
    {
      when: '“We run only one instance.”',
      then: '“Does it serve two requests at a time? And during a deploy?” Two requests in one instance race just like two instances, and a rolling deploy runs the old and the new one together.',
    },
    {
      when: '“Our database has no SQL.”',
      then: '“The races are the same. The page ‘In the cloud’ has the fixes for DynamoDB, Cosmos DB and Firestore.”',
    },
  ],
};
