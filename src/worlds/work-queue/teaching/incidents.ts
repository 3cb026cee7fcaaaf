import type { Deck } from '#engine/curriculum/incident.ts';
import type { WorkQueue } from '../model/types.ts';

const remedies = {} satisfies Deck<WorkQueue>['remedies'];

export const deck: Deck<WorkQueue, keyof typeof remedies> = { remedies, incidents: [] };
