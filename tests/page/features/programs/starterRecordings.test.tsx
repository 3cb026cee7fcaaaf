import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { programModules } from '#page/features/programs/programModules.ts';
import { starterRecordings, toRecordedScenario } from '#page/features/programs/starterRecordings.ts';
import { replayProgram } from '#runs/grader/programs/levels.ts';
import { starterSteps } from '../../../support/starterSteps.ts';

test('the stored recordings are those of the workshops’ starters', () => {
  expect(new Set(starterRecordings.keys())).toEqual(new Set(starterSteps.map(({ id }) => id)));
});

test.each(starterSteps)('the recording of $id replays its whole level, and fails it', async ({ id, level }) => {
  const program = await programModules.get(id)!.load();
  const recording = await starterRecordings.get(id)!.load();
  expect(recording.code).toBe(readFileSync(`csharp/programs/${id}/starter.cs`, 'utf8'));
  // It throws unless the run uses exactly the tape's steps.
  const { harms, scenario } = replayProgram(program, level, toRecordedScenario(program, level, recording));
  expect(harms.find(Boolean)?.atMicros).toBeLessThan(msToMicros(scenario.untilMs));
});
