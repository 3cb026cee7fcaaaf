import { accept } from '#worlds/leader-election/teaching/exercises/accept/index.ts';
import { world as leaderElection } from '#worlds/leader-election/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { testExercise } from '../../../../support/exercises.ts';

testExercise(accept, leaderElection, catalogue.presets, {
  starter: ['no-late-write'],
  solution: [],
  'by-time': ['no-late-write', 'leader-can-work'],
  'only-higher': ['leader-can-work'],
  'only-equal': ['leader-can-work'],
  'same-writer': ['leader-can-work'],
});
