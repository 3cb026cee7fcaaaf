import type { Deck } from '#engine/curriculum/incident.ts';
import type { LeaderElection } from '../model/types.ts';

const remedies = {} satisfies Deck<LeaderElection>['remedies'];

export const deck: Deck<LeaderElection, keyof typeof remedies> = { remedies, incidents: [] };
