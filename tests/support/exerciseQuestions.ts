import type { Json } from '#engine/simulation/kernel/types.ts';
import { decideWith, gradeTestCase } from '#runs/grader/grade.ts';
import { getGradingContext } from '#runs/grader/gradeVersion.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { FieldCollector } from './runOutputFields.ts';

/** The field paths of all questions that an exercise asks its solution. */
export function getQuestionFields(id: string): readonly string[] {
  const exercise = exercises.find((candidate) => candidate.id === id)!;
  const collector = new FieldCollector();
  const decide = (question: Json) => {
    collector.addPaths('question', JSON.parse(JSON.stringify(question)));
    return decideWith(exercise.solution)(question);
  };
  for (const testCase of exercise.testCases) gradeTestCase(exercise, testCase, decide, getGradingContext(testCase));
  return collector.fields().question ?? [];
}
