import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { recordRun } from '#runs/analysis/record.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import type { Level } from '#worlds/common/programs/program.ts';
import type { RaftRun } from '#worlds/raft/model/types.ts';
import { Director, type Scene } from '#worlds/raft/teaching/program/server/director.ts';
import {
  type FewVotes,
  findTwoLeaders,
  findUnelectedLeader,
} from '#worlds/raft/teaching/program/server/findings/elections.ts';
import { findStuckJob } from '#worlds/raft/teaching/program/server/findings/jobs.ts';
import { findLogViolation } from '#worlds/raft/teaching/program/server/findings/logs.ts';
import { type Call, getBody } from '#worlds/raft/teaching/program/server/history.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

/* Whether a failure shows the reply that misled a server. The programs are model-written. */

const raft = findProgram('raft')!;
const getLevel = (id: string) => raft.levels.find((level) => level.id === id)!;
const read = (path: string) => readFileSync(`tests/programs/cases/${path}`, 'utf8');
const getLine = (code: string, text: string) => code.split('\n').findIndex((line) => line.includes(text)) + 1;

async function fail(code: string, level: Level, seed = 1) {
  const { scenario, harms } = await runProgram(raft, level, getLevelScenario(raft, level, seed), compile(raft, code));
  const harm = harms.find(Boolean)!;
  return {
    run: recordRun(scenario, getProgramWorld(raft)) as unknown as RaftRun,
    causeId: harm.cause?.id,
    showsExchange: (reply: Call) =>
      [reply, reply.request!].every((call) => harm.notes!.some(({ entryId }) => entryId === call.entryId)),
  };
}

describe('a reply that acknowledges entries', () => {
  const WRONG = read('raft-slips/false-acknowledgement.ts');
  const SHORTCUT = 'if (prevLogIndex < this.s.commitIndex) return { term: this.s.currentTerm, success: true };';
  const RIGHT = edit(WRONG, [SHORTCUT, '']);
  const MATCH = 'Math.max(p.match, prevLogIndex + entries.length)';
  const CHECK = '!== prevLogTerm) return no;';

  const withScene = (scene: Scene): Level => ({
    ...getLevel('bad-day'),
    direct: (view, seed) => new Director(view as Director['view'], seed, 'commits').play(scene),
  });

  test.each([
    { name: 'stores nothing', code: WRONG, level: 'bad-day', seed: 24, index: 8, text: SHORTCUT },
    {
      name: 'says yes to a mismatch',
      code: edit(RIGHT, [CHECK, '!== prevLogTerm) return { ...no, success: true };']),
      level: 'repair',
      seed: 1,
      index: 3,
      text: '...no',
    },
  ])('is shown for a stuck job if the follower $name', async ({ code, level, seed, index, text }) => {
    const { run, causeId, showsExchange } = await fail(code, getLevel(level), seed);
    const found = findStuckJob(run, 'applied')!.falseAcknowledgement!;
    expect(found).toMatchObject({ index, loss: undefined, reply: { line: getLine(code, text) } });
    expect([causeId, showsExchange(found.reply)]).toEqual(['falseAcknowledgement', true]);
  });

  test.each([
    {
      name: 'stores only the first entry',
      code: edit(RIGHT, ['entries.forEach(', 'entries.slice(0, 1).forEach(']),
      cause: { kind: 'falseAcknowledgement', index: 2 },
    },
    {
      name: 'replies with too high a matchIndex',
      code: edit(
        RIGHT,
        ['success: true };', 'success: true, matchIndex: this.s.log.length };'],
        [MATCH, 'Math.min(this.lastIndex, reply.matchIndex)'],
      ),
      cause: { kind: 'falseAcknowledgement', index: 1 },
    },
    {
      name: 'is right, but its leader overestimates matchIndex',
      code: edit(RIGHT, [MATCH, 'this.lastIndex']),
      cause: { kind: 'fewCopies', lastReply: { name: 'reply' } },
    },
  ])('explains a lost commit as $cause.kind if the follower $name', async ({ code, cause }) => {
    const { run } = await fail(code, getLevel('replicate'));
    expect(findLogViolation(run)?.cause).toMatchObject(cause);
  });

  test('is shown with the crash that lost them', async () => {
    const FORGETFUL = 'server-1';
    const level = withScene(function* (director) {
      yield* director.elect('server-3');
      yield* director.submit('server-3');
      yield { forMs: 1_000 };
      yield* director.crash(FORGETFUL);
      yield* director.restart(FORGETFUL);
      yield* director.submit('server-3');
    });
    const { run, causeId, showsExchange } = await fail(
      edit(RIGHT, ['if (entries.length > 0)', `if (entries.length > 0 && this.io.me !== '${FORGETFUL}')`]),
      level,
    );
    const found = findStuckJob(run, 'applied')!.falseAcknowledgement!;
    expect(found).toMatchObject({ index: 1, loss: { name: 'crash' } });
    expect([causeId, showsExchange(found.reply)]).toEqual(['unsavedCopy', true]);
  });

  test('isn’t blamed if the leader takes a lost request for accepted', async () => {
    const level = withScene(function* (director, a, b) {
      yield* director.elect(a);
      yield { forMs: 1_000 };
      yield* director.crash(b);
      yield* director.submit(a);
      yield { forMs: 500 };
      yield* director.restart(b);
      yield* director.submit(a);
    });
    const code = edit(
      RIGHT,
      ['const reply = await', 'this.progress.get(peer)!.next += entries.length; const reply = await'],
      ['Math.max(p.match + 1, prevLogIndex)', 'prevLogIndex + 1'],
    );
    const stuck = findStuckJob((await fail(code, level)).run, 'applied')!;
    expect(stuck).toMatchObject({ kind: 'notCopied', falseAcknowledgement: undefined });
    expect(getBody(stuck.lastAcceptance!.request!)).toMatchObject({ prevLogIndex: 0, entries: [] });
  });
});

describe('the reply that made a server leader', () => {
  const LATE = read('raft-slips/late-pre-vote.ts');
  const RESET = 'this.io.disk.save();\n    this.votes = new Set([this.io.me]);';

  test.each([
    { name: 'a late pre-vote', code: LATE, seed: 1, request: 'rpc.preVote', cause: 'countedPreVote' },
    {
      name: 'a vote from an earlier term',
      code: read('raft/wrong-stale-vote-counted.js'),
      seed: 2,
      request: 'rpc.requestVote',
      cause: 'staleVote',
    },
  ])('is shown if it’s $name', async ({ code, seed, request, cause }) => {
    const { run, causeId, showsExchange } = await fail(code, getLevel('split-vote'), seed);
    const reply = (findTwoLeaders(run)!.cause as FewVotes).decidingReply!;
    expect([reply.request!.name, causeId, showsExchange(reply)]).toEqual([request, cause, true]);
  });

  test.each([
    { name: 'arrived late', code: LATE, seed: 2, voter: 'server-4' },
    { name: 'stayed in the tally', code: edit(LATE, [RESET, 'this.io.disk.save();']), seed: 1, voter: 'server-2' },
  ])('is shown with a pre-vote that $name', async ({ code, seed, voter }) => {
    const { run, showsExchange } = await fail(code, getLevel('majority'), seed);
    const { cause, decidingReply } = findUnelectedLeader(run)!;
    const preVotes = cause.kind === 'counted' ? cause.preVotes : [];
    expect(preVotes.map(({ server }) => server)).toEqual([voter]);
    expect([decidingReply!, ...preVotes].map(showsExchange)).toEqual([true, true]);
  });
});
