import type { Deck } from '#engine/curriculum/incident.ts';
import type { ReplicatedQueue } from '../model/types.ts';

const remedies = {} satisfies Deck<ReplicatedQueue>['remedies'];

export const deck: Deck<ReplicatedQueue, keyof typeof remedies> = { remedies, incidents: [] };
