import { createPlaygroundStep } from '#engine/curriculum/playgroundStep.ts';
import { withFinale } from '#engine/curriculum/shiftStep.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { StreamsPresetId } from '../library/index.ts';
import { playgrounds } from '../picture/playground.ts';
import { challenge } from './challenge.ts';
import { names } from './names.ts';
import { context } from './steps/context.ts';
import { discuss } from './steps/discuss.ts';
import { implement } from './steps/implement.ts';
import { observe } from './steps/observe.ts';
import { reflect } from './steps/reflect.ts';
import { test } from './steps/test.ts';
import { verdicts } from './verdicts.ts';

const shift = { 'stream-1': 1, 'stream-5': 1, 'stream-2': 1 };
const playground = createPlaygroundStep(playgrounds[0]!.preset);

export const workshop: WorkshopContent<StreamsPresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: withFinale(reflect, shift, playground) },
  verdicts,
  challenge,
  names: { beside: 'Elsewhere', pairs: names },
  shortPlans: {
    45: [
      'log',
      'three-words',
      'commit-first',
      'idempotent-consumer',
      'which-offset',
      'rebalance-loop',
      'smaller-batches',
      'recap',
      'shift',
    ],
    20: ['log', 'crash', 'commit-first', 'idempotent-consumer', 'recap'],
  },
  csharp: {
    crash: { minutes: 3.5, note: 'To leave time for C#, show the solution once the first people have met the goal.' },
    'idempotent-consumer': { minutes: 3.5, note: 'To leave time for C#, run only one wrong fix before the right one.' },
    'which-offset': { minutes: 15 },
    assignor: { minutes: 13 },
  },
  contingencies: [
    {
      when: '“Kafka has exactly-once.”',
      then: '“Only for what you write to Kafka. Where do your results go?” If they go to a database or another service, a record may be processed twice, so that write must be idempotent.',
    },
    {
      when: '“We use the new protocol, KIP-848.”',
      then: '“Then reading stops only on the partitions that move. Commits and the max poll interval are the same.”',
    },
    {
      when: '“Our .NET consumer has no batches.”',
      then: '“Then your batch is everything you do between two calls to Consume.”',
    },
  ],
};
