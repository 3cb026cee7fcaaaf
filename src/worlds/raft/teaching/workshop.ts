import { createShortPlaygroundStep } from '#engine/curriculum/playgroundStep.ts';
import { withFinale } from '#engine/curriculum/shiftStep.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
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

const shift = { 'raft-1': 1, 'raft-4': 4, 'raft-2': 1 };
const playground = createShortPlaygroundStep(playgrounds[0]!.preset);

export const workshop: WorkshopContent<ReplicatedQueuePresetId> = {
  stages: { context, observe, discuss, implement, test, reflect: withFinale(reflect, shift, playground) },
  verdicts,
  challenge,
  pictures,
  names: { beside: 'Raft paper', pairs: names },
  shortPlans: {
    45: ['five-servers', 'kill-the-leader', 'log', 'quorum', 'partition', 'starter', 'build', 'recap', 'shift'],
    20: ['five-servers', 'kill-the-leader', 'log', 'quorum', 'partition', 'recap'],
  },
  csharp: {
    starter: { minutes: 1.5, note: 'To leave time for C#, play the recording only once.' },
    'grant-vote': { minutes: 14 },
    'is-committed': { minutes: 10 },
    build: { minutes: [7, 8, 6] },
    'last-level': { minutes: [4, 9] },
    'write-election': { minutes: 75, note: 'In C#, add 15 minutes to the hour below.' },
    quorum: { minutes: 3.5, note: 'To leave time for C#, go on right after the solution.' },
    'who-can-win': { minutes: 4, note: 'To leave time for C#, play it only on the screen.' },
    'break-it': { minutes: 1, note: 'To leave time for C#, try one fault, on the screen only.' },
  },
  contingencies: [
    {
      when: '“Two leaders! It’s broken.”',
      then: '“Read the two terms. Which of them can still get a quorum?” Only the one with the higher term, so the old leader can’t commit anything new.',
      of: ['partition', 'stale-read'],
    },
    {
      when: '“Our broker guarantees exactly-once.”',
      then: '“What exactly happens only once? And the email that the worker sends?” A broker can only keep duplicates out of its own log. If the worker crashes after sending, the email may go out again.',
    },
    {
      when: '“Then let’s put everything into etcd.”',
      then: '“How many writes a second? Each one goes through one leader and a quorum.” More servers don’t make writes faster, so keep only small, important data there, such as leases and settings.',
    },
  ],
};
