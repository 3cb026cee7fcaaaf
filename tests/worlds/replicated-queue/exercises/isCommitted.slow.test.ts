import { catalogue } from '../../../../src/worlds/released.ts';
import { isCommitted } from '../../../../src/worlds/replicated-queue/exercises/isCommitted/index.ts';
import { world as replicatedQueue } from '../../../../src/worlds/replicated-queue/index.ts';
import { testExercise } from '../../../support/exercises.ts';

testExercise(isCommitted, replicatedQueue, catalogue.presets, {
  starter: ['committed-stays'],
  solution: [],
  'all-servers': ['writes-go-on'],
  'two-copies': ['committed-stays'],
  'half-rounded-down': ['committed-stays'],
});
