import { decideWith, tryRule } from '../../src/exercises/grade.ts';
import { placeOf } from '../../src/exercises/tries.ts';
import type { Json } from '../../src/kernel/types.ts';
import { exercises } from '../../src/worlds/exercises.ts';
import { FieldCollector } from './runOutputFields.ts';

/** The field paths of all questions that an exercise asks its solution. */
export function getQuestionFields(id: string): readonly string[] {
  const exercise = exercises.find((one) => one.id === id)!;
  const collector = new FieldCollector();
  const decide = (question: Json) => {
    collector.addPaths('question', JSON.parse(JSON.stringify(question)));
    return decideWith(exercise.solution)(question);
  };
  for (const situation of exercise.situations) tryRule(exercise, situation, decide, placeOf(situation));
  return collector.fields().question ?? [];
}
