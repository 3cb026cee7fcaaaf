import { beforeEach, describe, expect, it } from 'vitest';
import {
  findStalledElection,
  findTwoLeaders,
  findUnelectedLeader,
} from '#worlds/raft/teaching/program/server/findings/elections.ts';
import { countDoneJobs, findStuckJob } from '#worlds/raft/teaching/program/server/findings/jobs.ts';
import {
  findDeposedLeader,
  findNoLeader,
  findNoWinner,
} from '#worlds/raft/teaching/program/server/findings/leadership.ts';
import { findLogViolation } from '#worlds/raft/teaching/program/server/findings/logs.ts';
import { electsLeader } from '#worlds/raft/teaching/program/server/progress.ts';
import { electionSafety, needsMajority } from '#worlds/raft/teaching/program/server/votes.ts';
import { RaftTrace } from './raftTrace.ts';

const JOB_1 = { term: 1, command: 'job 1' };
const JOB_2 = { term: 1, command: 'job 2' };
const NEWER_JOB = { term: 2, command: 'job 3' };
const TOO_LONG_MS = 21_000;

let trace: RaftTrace;
beforeEach(() => {
  trace = new RaftTrace();
});

describe('Raft’s votes', () => {
  it('allows two leaders with majorities until Election Safety is checked', () => {
    trace.elect(1, { term: 1, voter: 3 });
    trace.note(3, 'crashed');
    trace.elect(2, { term: 1, voter: 3 });
    expect(needsMajority.findHarm(trace.toRun())).toBeUndefined();
    expect(findTwoLeaders(trace.toRun())?.cause).toMatchObject({ voter: 'server-3', erasure: { name: 'crash' } });
  });

  it('doesn’t blame a program for a wiped disk', () => {
    trace.elect(1, { term: 1, voter: 3 });
    trace.note(3, 'diskWiped');
    trace.elect(2, { term: 1, voter: 3 });
    expect(electionSafety.findHarm(trace.toRun())).toBeUndefined();
  });

  it('recognises a stale vote', () => {
    const request = trace.campaign(1, 1, [2, 3]);
    trace.campaign(1, 2, [2, 3]);
    trace.accept(request);
    trace.lead(1, 2);
    expect(findUnelectedLeader(trace.toRun())?.cause.kind).toBe('staleVote');
  });

  it('reports a follower that sends appendEntries', () => {
    trace.send(1, 2, 'appendEntries', { term: 1 });
    expect(findUnelectedLeader(trace.toRun())?.cause).toEqual({ kind: 'notLeader', stepDown: undefined });
  });

  it('treats a server as a leader if it sets its role just after sending', () => {
    trace.send(1, 2, 'appendEntries', { term: 1 });
    trace.set(1, { role: 'leader' });
    expect(findUnelectedLeader(trace.toRun())?.cause.kind).toBe('neverAsked');
  });

  it('doesn’t count a server that has stepped down as a second leader', () => {
    trace.elect(1, { term: 1, voter: 3 });
    trace.elect(2, { term: 2, voter: 1 });
    trace.tick(1);
    trace.send(1, 3, 'appendEntries', { term: 2 });
    expect(findTwoLeaders(trace.toRun())).toBeUndefined();
    expect(findUnelectedLeader(trace.toRun())?.cause).toMatchObject({
      kind: 'notLeader',
      stepDown: { args: ['role', 'follower'] },
    });
  });

  it.each([
    { name: 'keeps waiting', act: () => {}, kind: 'unusedMajority' },
    { name: 'leads on its next tick', act: () => trace.lead(1, 1) },
    { name: 'steps down', act: () => trace.set(1, { role: 'follower' }) },
    { name: 'is frozen', act: () => trace.note(1, 'paused') },
    { name: 'is killed', act: () => trace.note(1, 'crashed') },
  ])('judges a candidate that has a majority and $name', ({ act, kind }) => {
    trace.accept(trace.campaign(1, 1, [3, 2]));
    trace.wait(500);
    act();
    trace.wait(1_000);
    expect(findStalledElection(trace.toRun())?.kind).toBe(kind);
  });

  it('notices a candidate that asks one peer at a time', () => {
    trace.campaign(1, 1, [2]);
    trace.wait(1_500);
    expect(findStalledElection(trace.toRun())).toMatchObject({ kind: 'unaskedPeers', unasked: ['server-3'] });
  });
});

describe('Raft’s leadership', () => {
  it('tells a missing winner from a missing agreement', () => {
    trace.wait(TOO_LONG_MS);
    expect(findNoWinner(trace.toRun())?.cause.kind).toBe('neverAsked');
    trace = new RaftTrace();
    trace.elect(1, { term: 1, voter: 2 });
    trace.wait(TOO_LONG_MS);
    expect(findNoWinner(trace.toRun())).toBeUndefined();
    expect(findNoLeader(trace.toRun())?.cause).toMatchObject({ kind: 'otherTerm', server: 'server-3' });
  });

  it('expects no leader without a running majority', () => {
    trace.note(1, 'crashed');
    trace.note(2, 'paused');
    trace.wait(TOO_LONG_MS);
    expect(findNoLeader(trace.toRun())).toBeUndefined();
  });

  it.each([
    { name: 'timer.reset', args: [150] },
    { name: 'rpc.preVote', args: ['server-2', { term: 1 }, 150] },
  ])('gives both figures if $name is shorter than a round trip', ({ name, args }) => {
    trace.call(1, name, ...args);
    trace.wait(TOO_LONG_MS);
    expect(electsLeader.findHarm(trace.toRun())?.sentence).toMatch(/150 ms.*200 ms/);
  });

  it.each([{ isForced: false, candidate: 'server-2' }, { isForced: true }])(
    'judges an election against a healthy leader (forced: $isForced)',
    ({ isForced, candidate }) => {
      trace.elect(1, { term: 1, voter: 2 });
      trace.set(3, { currentTerm: 1 });
      trace.wait(3_000);
      if (isForced) trace.note(2, 'commandGiven', { command: { do: 'elect' } });
      trace.wait(200);
      trace.campaign(2, 2, [1, 3]);
      trace.wait(3_000);
      expect(findDeposedLeader(trace.toRun())?.candidate).toBe(candidate);
    },
  );
});

describe('Raft’s logs', () => {
  beforeEach(() => {
    trace.elect(1, { term: 1, voter: 2 });
    trace.deliver(1, 0, { kind: 'request', operation: { op: 'submit', jobId: 1 } });
    trace.store(1, JOB_1);
  });

  it.each([
    { prevLogIndex: 0, kind: 'keptTail' },
    { prevLogIndex: undefined, kind: 'noPrevLogIndex' },
  ])('reports an old tail as Log Matching, caused by $kind', ({ prevLogIndex, kind }) => {
    trace.store(1, JOB_1, JOB_2);
    trace.store(2, NEWER_JOB);
    const request = trace.send(2, 1, 'appendEntries', { term: 2, prevLogIndex, entries: [NEWER_JOB] });
    trace.accept(request, () => trace.call(1, 'splice', 1, [NEWER_JOB, JOB_2]));
    expect(findLogViolation(trace.toRun())).toMatchObject({ kind: 'logMatching', cause: { kind } });
  });

  it.each([
    { name: 'never sent', cause: { kind: 'skippedEntry', index: 1, undelivered: undefined } },
    { name: 'lost', isSent: true, cause: { kind: 'skippedEntry', undelivered: { server: 'server-1' } } },
    { name: 'lost in a pipeline', isSent: true, prevLogTerm: 1, cause: { kind: 'missingPrevious' } },
    { name: 'from before the election', term: 2, cause: { kind: 'missingPrevious' } },
  ])('explains a gap whose entry was $name', ({ isSent, prevLogTerm, term = 1, cause }) => {
    if (term > 1) trace.elect(1, { term, voter: 3 });
    if (isSent) trace.send(1, 2, 'appendEntries', { term, prevLogIndex: 0, entries: [JOB_1] });
    trace.store(1, JOB_1, JOB_2);
    const request = trace.send(1, 2, 'appendEntries', { term, prevLogIndex: 1, prevLogTerm, entries: [JOB_2] });
    trace.accept(request, () => trace.call(2, 'splice', 1, [JOB_2]));
    expect(findLogViolation(trace.toRun())?.cause).toMatchObject(cause);
  });

  it('counts the jobs that a server has at the end of the run', () => {
    trace.deliver(1, 0, { kind: 'request', operation: { op: 'submit', jobId: 2 } });
    trace.wait(TOO_LONG_MS);
    trace.store(2, JOB_1);
    expect(countDoneJobs(trace.toRun(), 'saved', 'server-2')).toEqual({ done: 1, total: 2 });
  });

  it('ignores a log that a handler hasn’t finished editing', () => {
    trace.store(1, JOB_1, JOB_2);
    trace.store(1, NEWER_JOB, JOB_2);
    trace.call(1, 'splice', 2, []);
    expect(findLogViolation(trace.toRun())).toBeUndefined();
  });

  it.each([
    { kind: 'fewCopies' },
    { kind: 'beyondLog', commitIndex: 5 },
    { kind: 'unsaved', copy: () => trace.call(2, 'splice', 1, [JOB_1]) },
    { kind: 'badVote', copy: () => trace.store(2, JOB_1) },
  ])('explains a lost commit by $kind', ({ kind, copy, commitIndex }) => {
    copy?.();
    trace.commit(1, 1, commitIndex);
    trace.elect(3, { term: 2, voter: 2 });
    expect(findLogViolation(trace.toRun())).toMatchObject({ kind: 'leaderCompleteness', cause: { kind } });
  });

  it('recognises a stale reply', () => {
    const request = trace.send(1, 2, 'appendEntries', { term: 1, prevLogIndex: 0, entries: [JOB_1] });
    trace.elect(1, { term: 3, voter: 3 });
    trace.accept(request);
    trace.commit(1, 3);
    trace.elect(3, { term: 4, voter: 2 });
    expect(findLogViolation(trace.toRun())?.cause?.kind).toBe('staleReply');
  });

  it('lets commitIndex go down, but keeps the entry applied', () => {
    trace.commit(1, 1);
    trace.set(1, { commitIndex: 0 });
    expect(findLogViolation(trace.toRun())).toBeUndefined();
    trace.store(2, NEWER_JOB);
    trace.commit(2, 2);
    expect(findLogViolation(trace.toRun())?.kind).toBe('stateMachineSafety');
  });

  it.each([
    { name: 'is never copied', act: () => {}, saved: 'notCopied', applied: 'notCopied' },
    {
      name: 'stays in memory',
      act: () => trace.call(3, 'splice', 1, [JOB_1]),
      saved: 'notSaved',
      applied: 'notCommitted',
    },
    { name: 'is on every disk', act: () => trace.store(3, JOB_1), applied: 'notCommitted' },
    { name: 'loses its leader', act: () => trace.elect(2, { term: 2, voter: 1 }) },
  ])('judges a job that $name', ({ act, saved, applied }) => {
    trace.store(2, JOB_1);
    act();
    trace.wait(TOO_LONG_MS);
    expect(findStuckJob(trace.toRun(), 'saved')?.kind).toBe(saved);
    expect(findStuckJob(trace.toRun(), 'applied')?.kind).toBe(applied);
  });
});
