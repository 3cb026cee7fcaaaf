import { createFixedProducer } from '../../../common/model/fixedProducer.ts';
import type { Params } from '../parameters.ts';

export const SUBMIT_ATTEMPTS = 20;

/** The shared producer, with ordinary jobs and a long timeout. */
export const jobProducer = createFixedProducer<Params>({
  burstSize: 5,
  submitTimeoutMs: 5_000,
  submitAttempts: SUBMIT_ATTEMPTS,
  itemSize: 'constant',
  poisonProbability: 0,
  poisonItems: [],
});
