import type { ProcessDescription } from '#engine/simulation/scenarios/types.ts';
import { createFixedProducer } from '../../common/model/fixedProducer.ts';
import { getStoreName } from '../../common/model/plainJobs.ts';
import { resultStore } from '../../common/model/resultStore.machine.ts';
import type { Params } from './parameters.ts';
import { broker } from './protocol/broker.machine.ts';
import { REQUEST_TIMEOUT_MS } from './protocol/constants.ts';
import { consumer } from './protocol/consumer.machine.ts';
import { coordinator } from './protocol/coordinator.machine.ts';
import type { Streams } from './types.ts';

const producer = createFixedProducer<Params>({
  arrivals: 'even',
  burstSize: 1,
  producers: 1,
  submitTimeoutMs: REQUEST_TIMEOUT_MS,
  // Two minutes, the default of Kafka's `delivery.timeout.ms`.
  submitAttempts: 120,
  itemSize: 'constant',
  poisonProbability: 0,
});

/** Producer → broker → consumers, with their coordinator → album. */
export const processes: readonly ProcessDescription<Streams>[] = [
  { kind: 'producer', label: 'producer', process: producer },
  { kind: 'broker', label: 'broker', process: broker },
  { kind: 'coordinator', label: 'coordinator', process: coordinator },
  { kind: 'consumer', label: 'consumer', isMain: true, countParameter: 'consumers', process: consumer },
  {
    kind: 'result-store',
    label: 'album',
    getTitle: (parameters) => getStoreName({ parameters }),
    process: resultStore,
  },
];
