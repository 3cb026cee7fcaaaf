import { catalogue } from '../../../../../src/worlds/registry/library.ts';
import { isCommitted } from '../../../../../src/worlds/replicated-queue/teaching/exercises/isCommitted/index.ts';
import { world as replicatedQueue } from '../../../../../src/worlds/replicated-queue/world.ts';
import { testExercise } from '../../../../support/exercises.ts';

testExercise(isCommitted, replicatedQueue, catalogue.presets, {
  starter: ['committed-stays'],
  solution: [],
  'all-servers': ['writes-go-on'],
  'two-copies': ['committed-stays', 'needs-a-majority'],
  'half-rounded-down': ['committed-stays', 'needs-a-majority'],
});
