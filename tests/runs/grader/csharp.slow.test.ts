import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { decideWith, gradeTestCase } from '#runs/grader/grade.ts';
import { getGradingContext } from '#runs/grader/gradeVersion.ts';
import { exercises } from '#worlds/registry/exercises.ts';

const collectFieldNames = (json: Json | undefined): readonly string[] =>
  typeof json === 'object' && json !== null
    ? Object.entries(json).flatMap(([name, value]) => [
        // Keys such as `consumer-1` are a dictionary's data, not fields.
        ...(/^[a-z]\w*$/.test(name) ? [name] : []),
        ...collectFieldNames(value),
      ])
    : [];

// A field that the C# program lacks would silently stay 0 or empty.
it.each(exercises.map((exercise) => [exercise.id, exercise] as const))(
  'the C# program for %s declares every field of the question',
  (id, exercise) => {
    const names = new Set<string>();
    const testCase = exercise.testCases[0]!;
    const decide = (question: Json) => {
      for (const name of collectFieldNames(question)) names.add(name);
      return decideWith(exercise.starter)(question);
    };
    gradeTestCase(exercise, testCase, decide, getGradingContext(testCase));
    expect(names.size).toBeGreaterThan(1);
    const program = readFileSync(`csharp/rules/${id}/Program.cs`, 'utf8');
    const missing = [...names].filter(
      (name) => !new RegExp(`\\b${name[0]!.toUpperCase()}${name.slice(1)}\\b`).test(program),
    );
    expect(missing).toEqual([]);
  },
);
