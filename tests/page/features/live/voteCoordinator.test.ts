import { expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createVoteCoordinator } from '#page/features/live/voteCoordinator.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const election = catalogue.presets.find(({ preset }) => preset === 'two-elections')!;
const scenario: Scenario = { ...election, rule: { name: 'castVote', decisions: [] } };
const open = () => createSession({ world: getWorld('replicated-queue')!, scenario, now: () => 0 });
const getVotes = (session: Session) => session.getState().scenario.rule!.decisions;

/** Plays until the run stays paused, calling `update` at each pause. */
async function play(session: Session, update: () => unknown): Promise<void> {
  session.getState().play();
  for (;;) {
    while (session.getState().playing) session.getState().advance(16);
    update();
    await Promise.resolve();
    if (!session.getState().playing) return;
  }
}

it('votes by Raft’s rules for unassigned servers, and accepts each participant’s vote once', async () => {
  const session = open();
  const { update, handleVote } = createVoteCoordinator();
  const lookOn = () => update(session, ['Ada']);
  await play(session, lookOn);
  // Servers 2 and 5 have voted for server 3, which has refused server 1. Now it is Ada's turn.
  expect(getVotes(session)).toEqual([true, true, false]);
  expect(lookOn()).toMatchObject({ servers: { 'server-1': ['Ada'] }, asked: { voter: 'server-1', number: 3 } });

  handleVote(session, { do: 'vote', number: 2, isGranted: true });
  expect(getVotes(session)).toHaveLength(3);
  handleVote(session, { do: 'vote', number: 3, isGranted: true });
  // A double click.
  handleVote(session, { do: 'vote', number: 3, isGranted: false });
  expect(getVotes(session)).toEqual([true, true, false, true]);
});

it('casts no votes without participants, and clears the assignments when another run opens', async () => {
  const session = open();
  const { update } = createVoteCoordinator();
  await play(session, () => update(session, []));
  expect(getVotes(session)).toEqual([]);
  expect(update(session, []).asked).toMatchObject({ voter: 'server-2', number: 0 });
  session.getState().open(election);
  expect(update(session, ['Ada'])).toEqual({ servers: {} });
});
