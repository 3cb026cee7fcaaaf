import type { Deck } from '#engine/curriculum/incident.ts';
import type { SharedState } from '../model/types.ts';

const remedies = {} satisfies Deck<SharedState>['remedies'];

export const deck: Deck<SharedState, keyof typeof remedies> = { remedies, incidents: [] };
