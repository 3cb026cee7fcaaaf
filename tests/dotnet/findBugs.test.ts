import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createFileGrader } from '#cli/build/fileGrader.ts';
import { searchFile } from '#cli/build/fileSearch.ts';
import { formatSearch } from '#cli/build/searchReport.ts';
import { getLevelScenario } from '#runs/grader/programs/levels.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { setUpCompiler } from './support.ts';

const raft = findProgram('raft')!;
const program = { ...raft, levels: [{ ...raft.levels[0]!, seedCount: 1 }] };
const { folder, prepare } = setUpCompiler(program);
const file = { program, name: 'Learner.cs', path: join(folder, 'Learner.cs') };
const solution = readFileSync('csharp/programs/raft/bad-day.cs', 'utf8');

test('a search passes the solution, skips a run that the watchdog stops, and explains a bug in C#', async () => {
  const grader = createFileGrader(file, await prepare());
  onTestFinished(grader.close);
  async function search(code: string, maxRuns: number) {
    writeFileSync(file.path, code);
    await grader.grade();
    return (await searchFile(program, grader, { seed: 1, maxRuns }, { signal: new AbortController().signal }))!;
  }

  const right = await search(solution, 5);
  expect([right.runs, right.skippedRuns, right.bug]).toEqual([5, 0, undefined]);

  const wrong = await search(edit(solution, ['state.VotedFor = from;', '']), 300);
  expect(formatSearch(file, wrong, undefined).join('\n')).toMatch(/state\.VotedFor.*line \d+/s);
  const saved = JSON.parse(readFileSync(join(folder, '.lockstep/obj/replays/raft.json'), 'utf8'));
  expect(saved.summary).toContain(wrong.bug!.sentence);
  expect(saved.steps).toHaveLength(wrong.bug!.run!.scenario.rule!.decisions.length);

  // The first level has no jobs, so only the search reaches this line.
  const endless = await search(
    edit(solution, ['state.Log.Add(new', 'while (state.CurrentTerm > 0) disk.Save(); state.Log.Add(new']),
    3,
  );
  expect(endless.bug?.mistake?.line).toBeGreaterThan(0);

  const blocked = await search(
    edit(solution, ['state.Log.Add(new', 'new AutoResetEvent(false).WaitOne(); state.Log.Add(new']),
    3,
  );
  expect(blocked.bug).toBeUndefined();
  expect(blocked.skippedRuns).toBeGreaterThan(0);
  const level = program.levels[0]!;
  const next = await grader.record(grader.getState().version, level, getLevelScenario(program, level, 1));
  expect(next).toMatchObject({ run: { harms: level.checks.map(() => undefined) } });
});
