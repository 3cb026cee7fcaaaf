import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getLevelScenario, gradeLevel, runProgram } from '#runs/grader/programs/levels.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { setUpCompiler } from './support.ts';

/* The mutants translate the model-labelled cases of the same names in tests/programs/cases/raft. */

const raft = findProgram('raft')!;
const { compile } = setUpCompiler(raft);
const solution = readFileSync('csharp/programs/raft/bad-day.cs', 'utf8');
const labels = JSON.parse(readFileSync('tests/programs/cases/raft/expected.json', 'utf8'));

const MUTANTS = [
  { name: 'counts-refusals', before: ' || !reply.VoteGranted', after: '' },
  { name: 'votes-twice', before: ' || !canVote', after: '' },
  { name: 'no-reset-on-heartbeat', before: 'Follower;\n        ResetTimer();', after: 'Follower;' },
  { name: 'fixed-timeout', before: 'Random.Shared.Next(1500, 3000)', after: '2000' },
  { name: 'vote-not-saved', before: 'from;\n        disk.Save();', after: 'from;' },
  { name: 'log-not-saved', before: '(request);\n        disk.Save();', after: '(request);' },
  { name: 'match-from-current-log', before: 'Math.Max(_matchIndex[peer], lastSent)', after: 'state.Log.Count - 1' },
  {
    name: 'no-prev-term-check',
    before: '!HasEntry(prevIndex, request.PrevLogTerm)',
    after: 'prevIndex >= state.Log.Count',
  },
  {
    name: 'reads-past-log',
    before: '!HasEntry(prevIndex, request.PrevLogTerm)',
    after: 'state.Log[prevIndex].Term != request.PrevLogTerm',
  },
  { name: 'last-term-only', before: 'request.LastLogIndex >= state.Log.Count - 1', after: 'true' },
  { name: 'commits-old-term', before: 'state.Log[i].Term != state.CurrentTerm', after: 'i < 0' },
  {
    name: 'truncates-on-stale-append',
    before: 'foreach (var entry',
    after: 'state.Log.RemoveFrom(index + 1); foreach (var entry',
  },
];

test.each(MUTANTS)('$name first fails the same level as in TypeScript', async ({ name, before, after }) => {
  const open = await compile(edit(solution, [before, after]));
  const failedIndex = raft.levels.findIndex(({ id }) => id === labels[`wrong-${name}.js`].fails);
  for (const level of raft.levels.slice(0, failedIndex)) {
    const { failed } = await gradeLevel(raft, level, open, process.env.TEST_RUNS ? level.seedCount : 1);
    expect(failed?.harms, level.id).toBeUndefined();
  }
  expect((await gradeLevel(raft, raft.levels[failedIndex]!, open)).failed).toBeDefined();
});

async function run(code: string, levelId: string) {
  const level = raft.levels.find(({ id }) => id === levelId)!;
  return runProgram(raft, level, { ...getLevelScenario(raft, level, 1), code }, await compile(code));
}

const getLine = (code: string, text: string) => code.split('\n').findIndex((line) => line.includes(text)) + 1;

test.each([
  { place: 'a discarded task', before: '_votes++;', after: '_votes += _nextIndex["nobody"];' },
  {
    place: 'an async handler',
    before: 'OnTimeout(StartElection)',
    after: 'OnTimeout(async () => { await Task.Yield(); _votes = state.Log[9].Term; })',
  },
  { place: 'a read of null', before: '_votes++;', after: '_votes += state.Log[0].Command!.Length;' },
])('an exception in $place fails the run, with its line', async ({ before, after }) => {
  const code = edit(solution, [before, after]);
  const { calls, harms } = await run(code, 'majority');
  expect(harms.some(Boolean)).toBe(true);
  expect(calls.find(({ kind }) => kind === 'exited')?.lines).toEqual([getLine(code, after)]);
});

test('warns of a failed task that the server keeps but never awaits', async () => {
  const code = edit(
    solution,
    ['private int _votes;', 'private int _votes; private readonly List<Task> _tasks = [];'],
    ['_ = AskForVoteAsync(peer, request)', '_tasks.Add(AskForVoteAsync(peer, request))'],
    ['_votes++;', '_votes += _nextIndex["nobody"];'],
  );
  expect((await run(code, 'majority')).warnings).toMatchObject([{ line: getLine(code, 'nobody') }]);
});

test('accepts an async handler, a derived reply and a caught exception, and reports changes with their lines', async () => {
  const code = edit(
    `${solution}record Hinted(int Term, bool Success, string Hint) : AppendReply(Term, Success);`,
    [
      'OnAppendEntries(HandleAppend)',
      `OnAppendEntries(async (request, from) => {
        await Task.Yield();
        var (term, success) = HandleAppend(request, from);
        return new Hinted(term, success, me) { ConflictIndex = 0 };
      })`,
    ],
    ['var stillLeads =', 'var stillLeads = reply is Hinted { ConflictIndex: 0 } hinted && hinted.Hint == peer &&'],
    ['_votes++;', 'try { _ = state.Log[99]; } catch (ArgumentOutOfRangeException) { _votes++; }'],
  );
  const { calls, harms, warnings } = await run(code, 'commit');
  expect([...harms.filter(Boolean), ...warnings]).toEqual([]);
  const changes = ['state.CurrentTerm++', 'state.Log.Add(new', 'state.CommitIndex = i'];
  expect(calls.flatMap(({ lines }) => lines)).toEqual(
    expect.arrayContaining(changes.map((text) => getLine(code, text))),
  );
});

test('a failure names the C# API', async () => {
  const { harms } = await run(edit(solution, ['state.VotedFor = from;', '']), 'one-vote');
  expect(harms.find(Boolean)?.sentence).toContain('state.VotedFor');
});

test('a warning in a helper method also has the caller’s line', async () => {
  const code = edit(
    solution,
    ['private int _votes;', 'private int _votes; private void Forget() { state.VotedFor = null; }'],
    ['Follower;\n        ResetTimer();', 'Follower;\n        ResetTimer();\n        Forget(); // Here.'],
  );
  expect((await run(code, 'heartbeats')).warnings).toMatchObject([
    { rule: 'keep-vote', line: getLine(code, 'void Forget'), caller: getLine(code, '// Here.') },
  ]);
});

test('a broken rule gets a warning with its line and C#’s names', async () => {
  const code = edit(solution, ['me;\n        disk.Save();', 'me;']);
  expect((await run(code, 'restart')).warnings).toMatchObject([
    {
      rule: 'save-before-sending',
      line: getLine(code, 'state.CurrentTerm++'),
      sentence: expect.stringContaining('disk.Save()'),
    },
  ]);
});
