import { getNextJobId } from './producer.actions.ts';
import { NEW_PRODUCER, type ProducerDisk } from './producer.ts';

/** The limits of the parameter `poisonItems`. */
export const MAX_POISON_ITEMS = 50;
export const MAX_POISON_ID = 100_000;

/** If the producer's next job is poisoned already, it takes the one after it. A full list drops its oldest job. */
export function poisonNextJob(poisonItems: readonly number[], producerDisk: ProducerDisk = NEW_PRODUCER) {
  let id = getNextJobId(producerDisk);
  while (poisonItems.includes(id)) id++;
  if (id > MAX_POISON_ID) return undefined;
  return { do: 'set', parameter: 'poisonItems', value: [...poisonItems, id].slice(-MAX_POISON_ITEMS) } as const;
}
