import { createPlaygroundStep } from '../../../curriculum/playgroundStep.ts';
import type { WorkshopContent } from '../../../curriculum/workshop.ts';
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

const playground = createPlaygroundStep(playgrounds[0]!);

export const workshop: WorkshopContent<SharedStatePresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: [...reflect, playground] },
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
      'relay-crashes',
      'inbox',
      'recap',
    ],
    20: ['lose-a-like', 'version-check', 'dual-write', 'outbox', 'recap'],
  },
  contingencies: [
    {
      when: '“We use transactions, so we are safe.”',
      then: '“So do these two apps. Which isolation level do you use?”',
      of: ['lose-a-like'],
    },
    { when: '“We run only one instance.”', then: '“Does it serve two requests at a time? And during a deploy?”' },
    {
      when: '“Our database has no SQL.”',
      then: '“The races are the same. The page ‘In the cloud’ has the fixes for DynamoDB, Cosmos DB and Firestore.”',
    },
  ],
};
