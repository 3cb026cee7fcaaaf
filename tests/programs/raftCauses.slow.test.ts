import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { addRun, createGrade } from '#cli/build/grade.ts';
import type { ProgramFile } from '#cli/build/language.ts';
import { formatGrade, formatNextSteps, toJson } from '#cli/build/report.ts';
import { findDecisiveCard, getEvidence } from '#runs/grader/programs/evidenceCards.ts';
import { getLevelScenario, type ProgramRun, runProgram } from '#runs/grader/programs/levels.ts';
import { findCauseHint } from '#worlds/common/programs/causeHint.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import type { Level } from '#worlds/common/programs/program.ts';
import { Director, type Scene } from '#worlds/raft/teaching/program/server/director.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

/* Whether a failure or a warning names the real mistake and its line. The programs are model-written. */

const raft = findProgram('raft')!;
const getLevel = (id: string) => raft.levels.find((level) => level.id === id)!;
const read = (path: string) => readFileSync(`tests/programs/cases/${path}`, 'utf8');
const getLine = (code: string, text: string) => code.split('\n').findIndex((line) => line.includes(text)) + 1;
const getHarm = ({ harms }: ProgramRun) => harms.find(Boolean);

const run = (code: string, level: Level, seed = 1) =>
  runProgram(raft, level, { ...getLevelScenario(raft, level, seed), code }, compile(raft, code));

const withScene = (scene: Scene): Level => ({
  ...getLevel('bad-day'),
  direct: (view, seed) => new Director(view as Director['view'], seed, 'commits').play(scene),
});

function getShownPlace(failed: ProgramRun) {
  const harm = getHarm(failed)!;
  const { lines, caller } = findDecisiveCard(getEvidence(failed.calls, harm, String).cards, harm)!.rows[0]!;
  return { line: lines[0], caller };
}

/** The command's output for one run. */
async function report(code: string, level: Level, seed: number) {
  const only = { ...level, seedCount: 1 };
  const grade = addRun(createGrade({ ...raft, levels: [only] }), only, await run(code, level, seed));
  const file = { program: raft, name: 'raft.ts' } as unknown as ProgramFile;
  const lines = [...formatGrade(raft, undefined, grade), formatNextSteps(raft, undefined, grade, undefined)];
  return { lines, json: toJson(file, grade, undefined).levels[0]! };
}

const BASE = read('raft/right-base.ts');
const WITHDRAWS = read('raft-search/wrong-leader-withdraws-entry.ts');
const CLEARS_VOTE = read('raft-search/wrong-mismatch-clears-vote.ts');

describe('a harm’s cause', () => {
  test.each([
    { file: 'wrong-leader-counts-unflushed.ts', level: 'replicate', seed: 2, cause: 'unsavedOwnCopy', isTaught: false },
    { file: 'wrong-vote-does-not-fence.ts', level: 'figure-8', seed: 1, cause: 'keptTerm', isTaught: false },
    { file: 'wrong-obeys-old-leader.js', level: 'repair', seed: 1, cause: 'obeyedOldLeader', isTaught: false },
    { file: 'wrong-vote-cleared-at-start.js', level: 'restart', seed: 1, cause: 'clearedVote', isTaught: false },
    { file: 'wrong-log-not-saved.js', level: 'replicate', seed: 1, cause: 'unsavedCopy', isTaught: true },
    { file: 'wrong-commits-old-term.js', level: 'figure-8', seed: 1, cause: 'oldTermCommit', isTaught: true },
    { file: 'wrong-former-leader-has-no-timer.ts', level: 'old-log', seed: 3, cause: 'stoppedTimer', isTaught: true },
    { file: 'wrong-never-backs-up.js', level: 'repair', seed: 1, cause: undefined, isTaught: undefined },
  ])('of $file is $cause', async ({ file, level: id, seed, cause, isTaught }) => {
    const level = getLevel(id);
    const { lines, json } = await report(read(`raft/${file}`), level, seed);
    const found = json.failure!.cause;
    expect([found?.id, found?.isTaught]).toEqual([cause, isTaught]);
    expect(lines[0]).toContain(json.failure!.sentence);
    expect(lines.join().includes(level.hint)).toBe(isTaught !== false);
    expect(lines.join()).toContain(level.rules![0]!.text);
  });

  test.each(raft.levels)('is never another one if the code just lacks the rules of $id', async (level) => {
    const code = raft.levels[raft.levels.indexOf(level) - 1]?.solution ?? raft.starter;
    expect(findCauseHint(raft, level, getHarm(await run(code, level)))).toBeUndefined();
  });
});

describe('the line that a failure shows', () => {
  test('is the vote that left the term behind', async () => {
    const code = read('raft/wrong-vote-does-not-fence.ts');
    const failed = await run(code, getLevel('figure-8'));
    expect(getShownPlace(failed).line).toBe(getLine(code, 'return { term: q.term, voteGranted: true }'));
  });

  test('is the withdrawal of an entry whose index is used again', async () => {
    const level = withScene(function* (director, a, b, c) {
      yield* director.elect(a);
      yield* director.crash(b, c);
      yield* director.submit(a);
      yield { forMs: 5_500 };
      yield* director.submit(a);
    });
    const failed = await run(WITHDRAWS, level);
    expect(getHarm(failed)?.cause?.id).toBe('withdrawnEntry');
    expect(getShownPlace(failed).line).toBe(getLine(WITHDRAWS, '// BUG'));
  });

  test('is the helper that cleared a vote, with its caller', async () => {
    const level = withScene(function* (director, a, b, c) {
      yield* director.crash(c);
      yield* director.elect(a);
      yield* director.commit(a, b);
      yield* director.crash(a);
      yield { do: 'cut', from: a, to: b };
      yield* director.restart(a, c);
      yield* director.campaign(b);
      yield* director.hold('requestVote', b, c, 900);
      yield* director.elect(a);
      yield { forMs: 1_200 };
    });
    const failed = await run(CLEARS_VOTE, level);
    expect(getHarm(failed)?.cause?.id).toBe('clearedVote');
    expect(getShownPlace(failed)).toEqual({
      line: getLine(CLEARS_VOTE, 'state.votedFor = null'),
      caller: getLine(CLEARS_VOTE, '// BUG'),
    });
  });
});

test('a warning in a helper also names the caller’s line', async () => {
  const [line, caller] = [getLine(CLEARS_VOTE, 'state.votedFor = null'), getLine(CLEARS_VOTE, '// BUG')];
  const { lines, json } = await report(CLEARS_VOTE, getLevel('bad-day'), 30);
  expect(json.warnings).toMatchObject([{ rule: 'keep-vote', line, caller: { line: caller } }]);
  expect(lines.filter((text) => text.startsWith(`Line ${line}, from ${caller}:`))).toHaveLength(1);
});

describe('Leader Append-Only', () => {
  const DROP = 'if (state.commitIndex < last()) { state.log.length = last(); disk.save(); }';

  test('warns of a leader that withdraws a job', async () => {
    const { warnings } = await run(WITHDRAWS, getLevel('bad-day'), 30);
    expect(warnings).toMatchObject([{ rule: 'leader-append-only', line: getLine(WITHDRAWS, '// BUG') }]);
  });

  test.each([
    { name: 'drops an entry when it restarts', change: DROP },
    { name: 'changes an entry in place', change: "if (last() > 1) state.log[last()].command = 'void';" },
  ])('warns of a follower that $name, at a real line', async ({ change }) => {
    const code = edit(BASE, ['  setInterval(', `  ${change} disk.save(); setInterval(`]);
    const { warnings } = await run(code, { ...getLevel('bad-day'), checks: [] }, 30);
    expect(warnings).toContainEqual(
      expect.objectContaining({ rule: 'leader-append-only', line: getLine(code, change) }),
    );
  });

  test.each(['repair', 'bad-day'])(
    'accepts a follower that applies requests from a timer, as %s stores them',
    async (id) => {
      const queued = `const queue = [];
      setInterval(() => queue.splice(0).forEach((apply) => apply()), 40);
      const onQueued = (handle) => rpc.onAppendEntries((a, from) => new Promise((reply) => queue.push(() => reply(handle(a, from)))));
      onQueued(`;
      const repaired = await run(edit(getLevel(id).solution, ['rpc.onAppendEntries(', queued]), getLevel('repair'));
      expect([getHarm(repaired), repaired.warnings]).toEqual([undefined, []]);
    },
  );
});

describe('a long outage', () => {
  const LONG_RUNS = [
    { level: 'majority', seeds: [7, 8] },
    { level: 'bad-day', seeds: [30, 31] },
  ];

  async function listFailedLevels(code: string): Promise<readonly string[]> {
    const failed = new Set<string>();
    for (const { level, seeds } of LONG_RUNS)
      for (const seed of seeds) if (getHarm(await run(code, getLevel(level), seed))) failed.add(level);
    return [...failed];
  }

  /** Our solution, which also knows the peers that have replied in the last 25 s. */
  const withLiveness = (...changes: (readonly [string, string])[]) =>
    edit(
      getLevel('bad-day').solution,
      [
        '  function resetTimer',
        `const heard = Object.fromEntries(peers.map((peer) => [peer, performance.now()]));
        const listLive = () => peers.filter((peer) => performance.now() - heard[peer] < 25_000);
        const getQuorum = () => Math.floor((listLive().length + 1) / 2) + 1;
        function resetTimer`,
      ],
      ['if (!reply.voteGranted) return;', 'heard[peer] = performance.now(); if (!reply.voteGranted) return;'],
      ['if (!reply.success) {', 'heard[peer] = performance.now(); if (!reply.success) {'],
      ...changes,
    );

  test.each([
    {
      name: 'counts votes among the live peers',
      change: ['votes === majority', 'votes >= getQuorum()'],
      fails: 'majority',
    },
    {
      name: 'leads once it’s alone',
      change: ['let votes = 1;', 'let votes = 1; if (listLive().length === 0) becomeLeader();'],
      fails: 'majority',
    },
    {
      name: 'counts copies among the live peers',
      change: ['copies >= majority', 'copies >= getQuorum()'],
      fails: 'bad-day',
    },
    {
      name: 'commits new jobs once it’s alone',
      change: ['command });', 'command }); if (listLive().length === 0) state.commitIndex = state.log.length - 1;'],
      fails: 'bad-day',
    },
  ] as const)('fails a server that $name', async ({ change, fails }) => {
    expect(await listFailedLevels(withLiveness(change))).toEqual([fails]);
  });

  test('passes a candidate that keeps one request to each peer in flight', async () => {
    const code = edit(
      getLevel('bad-day').solution,
      ['  function resetTimer', '  const busy = new Set();\n  function resetTimer'],
      [
        'const reply = await rpc.requestVote(peer, request);',
        'if (busy.has(peer)) return; busy.add(peer); const reply = await rpc.requestVote(peer, request); busy.delete(peer);',
      ],
    );
    expect(await listFailedLevels(code)).toEqual([]);
  });
});
