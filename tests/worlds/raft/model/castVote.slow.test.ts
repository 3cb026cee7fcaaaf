import { describe, expect, it } from 'vitest';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { answerQuestion, getOpenQuestion } from '#runs/playback/openQuestion.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { twoElections } from '#worlds/raft/library/twoElections.ts';
import type { CastVoteQuestion } from '#worlds/raft/model/protocol/rules.ts';
import { getDefaultVote } from '#worlds/raft/picture/votes.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const world = getWorld('replicated-queue')!;
const election = catalogue.presets.find(({ preset }) => preset === twoElections.preset)!;
const asked: Scenario = { ...election, rule: { name: 'castVote', decisions: [] } };

const open = (scenario: Scenario) => createSession({ world, scenario, now: () => 0, hash: true });

/** Plays until the run ends or asks for a vote. */
function play(session: Session): CastVoteQuestion | undefined {
  session.getState().play();
  while (session.getState().playing) session.getState().advance(16);
  return getOpenQuestion(session) as CastVoteQuestion | undefined;
}

/** Plays to the end with these answers, and returns all questions. */
function vote(session: Session, answer: (question: CastVoteQuestion) => boolean): readonly CastVoteQuestion[] {
  const questions: CastVoteQuestion[] = [];
  for (let question = play(session); question !== undefined; question = play(session)) {
    questions.push(question);
    answerQuestion(session, answer(question));
  }
  expect(session.getState().viewMicros).toBe(session.getState().untilMicros);
  return questions;
}

const brokenIn = (session: Session) =>
  session.getState().frame.invariants.flatMap(({ id, verdict }) => (verdict.kind === 'broken' ? [id] : []));
const hashOf = (session: Session) => session.history().frontier.hash();

describe('when participants cast the votes', () => {
  it('the run pauses at a question, and exposes it', () => {
    const session = open(asked);
    const question = play(session);
    expect(question).toEqual({
      voter: 'server-2',
      term: 1,
      candidate: { name: 'server-3', lastIndex: 0, lastTerm: 0 },
      me: { votedFor: null, lastIndex: 0, lastTerm: 0 },
    });
    expect(session.getState()).toMatchObject({ playing: false, notice: undefined });
    // While an earlier time is viewed, there is no question, and answers are ignored.
    session.getState().seek(30_000);
    expect(getOpenQuestion(session)).toBeUndefined();
    answerQuestion(session, true);
    expect(session.getState().scenario.rule!.decisions).toEqual([]);
    expect(play(session)).toEqual(question);
  });

  it('the run matches plain Raft if they vote like Raft', () => {
    const [people, raft] = [open(asked), open(election)];
    vote(people, getDefaultVote);
    play(raft);
    expect(hashOf(people)).toBe(hashOf(raft));
  });

  it('each server is asked separately in each term', () => {
    const session = open(asked);
    const questions = vote(session, ({ voter }) => voter === 'server-2');
    const same = questions.filter(({ candidate, me }) => candidate.name === 'server-3' && me.votedFor === null);
    expect(same.map(({ voter }) => voter)).toEqual(['server-2', 'server-5', 'server-4']);
    const votes = session
      .getState()
      .queryEventLog({})
      .filter(({ entry }) => entry.kind === 'voteGranted');
    expect(new Set(votes.map(({ entry }) => entry.address))).toEqual(new Set(['server-2']));
  });

  it('two leaders are elected in one term if they vote for everybody, and a committed write is lost', () => {
    const session = open(asked);
    vote(session, () => true);
    expect(brokenIn(session)).toEqual(
      expect.arrayContaining(['oneVotePerTerm', 'electionSafety', 'leaderCompleteness', 'committedNeverRewritten']),
    );
  });

  it('the link replays all votes', () => {
    const session = open(asked);
    vote(session, ({ term }) => term !== 2);
    const opened = readLink(writeLink(session.getState().scenario, {}, catalogue) as string, catalogue);
    if (!opened.ok) throw new Error(opened.problem.sentence);
    const again = open(opened.value.scenario);
    expect(play(again)).toBeUndefined();
    expect(hashOf(again)).toBe(hashOf(session));
  });
});
