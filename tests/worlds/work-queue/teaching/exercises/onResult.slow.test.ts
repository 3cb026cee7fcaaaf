import { describe, expect, it } from 'vitest';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type { Answer, WhySubject } from '#engine/narration/why.ts';
import type { Json, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { decideWith, gradeTestCase } from '#runs/grader/grade.ts';
import type { RuleVersion } from '#worlds/common/exercises/exercise.ts';
import { ON_RESULT } from '#worlds/common/model/onResult.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { onResult } from '#worlds/work-queue/teaching/exercises/onResult/index.ts';
import { ignore, save } from '#worlds/work-queue/teaching/exercises/onResult/versions.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { testExercise } from '../../../../support/exercises.ts';

testExercise(
  onResult,
  workQueue,
  catalogue.presets,
  {
    starter: ['saves-nothing-twice', 'saves-nothing-twice-after-a-pause'],
    solution: [],
    'by-photo': ['saves-every-job'],
    'by-worker': ['saves-nothing-twice', 'saves-nothing-twice-after-a-pause'],
    'last-five': ['saves-nothing-twice-after-a-pause'],
  },
  { words: { save, ignore } },
);

it('an invalid return value is reported with the allowed values', () => {
  const refused: readonly Json[] = [null, 'ignore', {}, { do: 'save' }, { do: 'save', key: 7 }];
  for (const answer of refused) expect(ON_RESULT.validate(answer)).toContain('save(key)');
  for (const answer of [save('7'), ignore()]) expect(ON_RESULT.validate(answer)).toBeUndefined();
});

describe('a recorded run', () => {
  /** The explanation for the first job that this version of the rule gets wrong. */
  function explainFirstFailure(
    version: RuleVersion,
    wrong: (entry: TraceEntry) => boolean,
  ): { run: RecordedRun; answer: Answer } {
    const [world, [testCase]] = [workQueue, onResult.testCases];
    const { scenario } = gradeTestCase(onResult, testCase!, decideWith(version), {
      world,
      library: catalogue.presets,
    });
    const run = recordRun(scenario, world);
    const about: WhySubject = { kind: 'job', id: run.entries.find(wrong)!.data.itemId as number };
    const knownMicros = scenario.untilMs * 1_000;
    const answers = [...explain(scenario, world, { about, atMicros: knownMicros, knownMicros })];
    return { run, answer: answers.at(-1)! };
  }

  it('loses a job whose only result was ignored, and says why', () => {
    const { run, answer } = explainFirstFailure(onResult.wrong[0]!, ({ kind }) => kind === 'resultIgnored');
    expect(run.broken.map(({ id }) => id)).toContain('noJobLost');
    expect(answer.question).toContain('lost');
    expect(answer.steps.map(({ text }) => text).join(' ')).toContain('ignored');
  });

  it('explains a duplicate, but suggests no fix, because that would need to run the learner’s code', () => {
    const { answer } = explainFirstFailure(onResult.starter, ({ data }) => data.times === 2);
    expect(answer.question).toContain('twice');
    expect((answer.failures ?? []).flatMap(({ fixes }) => fixes)).toEqual([]);
  });
});
