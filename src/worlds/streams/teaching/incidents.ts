import type { Deck } from '#engine/curriculum/incident.ts';
import type { Streams } from '../model/types.ts';

const remedies = {} satisfies Deck<Streams>['remedies'];

export const deck: Deck<Streams, keyof typeof remedies> = { remedies, incidents: [] };
