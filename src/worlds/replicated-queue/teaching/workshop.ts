import { createShortPlaygroundStep } from '../../../curriculum/playgroundStep.ts';
import type { WorkshopContent } from '../../../curriculum/workshop.ts';
import type { ReplicatedQueuePresetId } from '../library/index.ts';
import { playgrounds } from '../picture/playground.ts';
import { challenge } from './challenge.ts';
import { names } from './names.ts';
import { pictures } from './pictures.ts';
import { context } from './steps/context.ts';
import { discuss } from './steps/discuss.ts';
import { implement } from './steps/implement.ts';
import { observe } from './steps/observe.ts';
import { reflect } from './steps/reflect.ts';
import { test } from './steps/test.ts';
import { verdicts } from './verdicts.ts';

const playground = createShortPlaygroundStep(playgrounds[0]!);

export const workshop: WorkshopContent<ReplicatedQueuePresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: [...reflect, playground] },
  verdicts,
  challenge,
  pictures,
  names: { beside: 'Raft paper', pairs: names },
  shortPlans: {
    45: [
      'five-servers',
      'kill-the-leader',
      'log',
      'quorum',
      'partition',
      'starter',
      'three-continents',
      'build',
      'recap',
    ],
    20: ['five-servers', 'kill-the-leader', 'log', 'quorum', 'partition', 'recap'],
  },
  contingencies: [
    {
      when: '“Two leaders! It’s broken.”',
      then: '“Read the two terms. Which of them can still get a quorum?”',
      of: ['partition', 'stale-read'],
    },
    {
      when: '“Our broker guarantees exactly-once.”',
      then: '“What exactly happens only once? And the email that the worker sends?”',
    },
    {
      when: '“Then let’s put everything into etcd.”',
      then: '“How many writes a second? Each one goes through one leader and a quorum.”',
    },
  ],
};
