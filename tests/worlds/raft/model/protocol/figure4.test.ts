import { expect, test } from 'vitest';
import { createStatechart } from '#engine/simulation/machines/statechart.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { serverMachine } from '#worlds/raft/model/protocol/index.ts';
import { world } from '#worlds/raft/world.ts';

function getArrows(preVote: boolean) {
  const { arrows } = createStatechart(serverMachine, { ...getDefaultParameters(world), preVote });
  return Object.fromEntries(arrows.map(({ from, to, causes }) => [`${from} → ${to}`, causes.toSorted()]));
}

test('without pre-vote, the server’s chart is Figure 4 of the Raft paper, and a follower’s loop', () => {
  expect(getArrows(false)).toEqual({
    'off → follower': ['starts up'],
    'follower → follower': ['casts a vote', 'gets a heartbeat'],
    'follower → candidate': ['times out, starts election'],
    'candidate → candidate': ['times out, tries again'],
    'candidate → leader': ['wins a majority'],
    'candidate → follower': ['hears from a leader', 'sees a newer term'],
    'leader → follower': ['sees a newer term'],
  });
});

test('with pre-vote, every election goes through pre-candidate', () => {
  expect(getArrows(true)).toEqual({
    'off → follower': ['starts up'],
    'follower → follower': ['casts a vote', 'gets a heartbeat'],
    'follower → preCandidate': ['times out, starts pre-vote'],
    'preCandidate → preCandidate': ['times out, asks again'],
    'preCandidate → candidate': ['wins the pre-vote'],
    'preCandidate → follower': ['hears from a leader', 'sees a newer term'],
    'candidate → preCandidate': ['times out, starts pre-vote'],
    'candidate → leader': ['wins a majority'],
    'candidate → follower': ['hears from a leader', 'sees a newer term'],
    'leader → follower': ['sees a newer term'],
  });
});
