import type { DispatchPolicy } from './policy.ts';

/** Each worker is equally likely. */
export const random: DispatchPolicy = {
  id: 'random',
  label: 'Random',
  sentence: 'Each worker is equally likely.',
  chooseWorker: ({ unfinished, env }) =>
    unfinished.length === 0 ? undefined : { worker: 1 + Math.floor(env.random('dispatching') * unfinished.length) },
};
