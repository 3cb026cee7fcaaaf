import type { DispatchPolicy } from './policy.ts';

/** Looks at two workers, drawn at random, and takes the less busy one; the first drawn where both are equal. */
export const twoChoices: DispatchPolicy = {
  id: 'twoChoices',
  label: 'Two random choices',
  sentence: 'Looks at two workers, chosen at random, and takes the less busy one.',
  chooseWorker({ unfinished, env }) {
    const count = unfinished.length;
    if (count < 2) return count === 0 ? undefined : { worker: 1 };
    const first = Math.floor(env.random('dispatching') * count);
    // Two different ones: the second is drawn among the others.
    const second = (first + 1 + Math.floor(env.random('dispatching') * (count - 1))) % count;
    const chosen = unfinished[second]! < unfinished[first]! ? second : first;
    return { worker: chosen + 1, looked: [first + 1, second + 1] };
  },
};
