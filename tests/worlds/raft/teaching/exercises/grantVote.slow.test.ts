import { grantVote } from '#worlds/raft/teaching/exercises/grantVote/index.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { testExercise } from '../../../../support/exercises.ts';

testExercise(grantVote, replicatedQueue, catalogue.presets, {
  starter: ['one-leader', 'survives-a-return', 'survives-a-long-old-log', 'elects-a-survivor'],
  solution: [],
  'any-log': ['survives-a-return', 'survives-a-long-old-log', 'elects-a-survivor'],
  'forgets-its-vote': ['one-leader'],
  'longer-log': ['survives-a-long-old-log', 'elects-a-survivor'],
  'length-first': ['survives-a-long-old-log', 'elects-a-survivor'],
  'newer-log-only': ['survives-a-return'],
});
