import { mayStillAct } from '#worlds/leader-election/teaching/exercises/mayStillAct/index.ts';
import { world as leaderElection } from '#worlds/leader-election/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { testExercise } from '../../../../support/exercises.ts';

testExercise(mayStillAct, leaderElection, catalogue.presets, {
  starter: ['link-down', 'late-answers', 'wrong-clock'],
  solution: [],
  'from-answer': ['late-answers', 'wrong-clock'],
  'margin-from-answer': ['late-answers'],
  'no-margin': ['wrong-clock'],
  'other-clock': ['wrong-clock'],
  'too-careful': ['calm', 'uses-the-lease'],
});
