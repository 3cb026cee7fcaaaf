import { isCommitted } from '#worlds/raft/teaching/exercises/isCommitted/index.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { testExercise } from '../../../../support/exercises.ts';

testExercise(isCommitted, replicatedQueue, catalogue.presets, {
  starter: ['committed-stays'],
  solution: [],
  'all-servers': ['writes-go-on'],
  'two-copies': ['committed-stays', 'needs-a-majority'],
  'half-rounded-down': ['committed-stays', 'needs-a-majority'],
});
