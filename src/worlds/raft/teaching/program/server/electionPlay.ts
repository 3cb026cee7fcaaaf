import { createFreePlay } from '../../../../common/programs/freePlay.ts';
import { FREE_PLAY_ID, type Level } from '../../../../common/programs/program.ts';
import type { ReplicatedQueue } from '../../../model/types.ts';
import { freePlay, levels } from './levels.ts';

const lastElectionLevel = levels.find(({ milestone }) => milestone !== undefined)!;

/** Free play without jobs, for code that can only elect a leader. */
export const electionPlay: Level<ReplicatedQueue> = {
  ...createFreePlay([lastElectionLevel], {
    untilMs: 60_000,
    parameters: { ...lastElectionLevel.parameters, servers: 5, linkMs: 80 },
    checks: lastElectionLevel.checks,
  }),
  id: `${FREE_PLAY_ID}-election`,
  title: 'Kill your leader',
  goal: 'Kill the server with the crown.',
  brief: 'Five servers run your code. Kill the one with the crown, and watch the others elect a new leader.',
  idea: 'Then kill that leader too. How many servers can your cluster lose?',
  hint: 'A candidate needs three of the five votes, even while some servers are down.',
  opensAtMs: freePlay.opensAtMs,
};
