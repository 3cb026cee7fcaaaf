import { expect, test } from 'vitest';
import { spellStepInCSharp } from '#page/features/lessons/stepSpelling.ts';
import { toCSharpProgram } from '#page/features/presenter/csharpPrograms.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { programs } from '#worlds/registry/programs.ts';
import { getStepTexts, workshops } from '../../../engine/curriculum/support/workshops.ts';

const listNames = (text: string): readonly string[] => text.match(/\w+(?:\.\w+)*/g) ?? [];

const getNamesInCode = ({ starter, levels }: Program) =>
  new Set(listNames([starter, ...levels.map(({ solution }) => solution)].join('\n').replace(/\/\/.*|'.*?'/g, '')));

test.each(programs)('in C#, no step of the workshop of $id quotes a name that only its TypeScript has', (program) => {
  const typescript = getNamesInCode(program);
  const csharp = getNamesInCode(toCSharpProgram(program));
  const { steps } = workshops.find(({ lesson }) => lesson.world === program.world)!;
  const quoted = steps.flatMap((step) => {
    const markup = [...getStepTexts(step), step.notes, step.ifRunningLate].join('\n');
    return spellStepInCSharp(step, markup).match(/`[^`]+`/g) ?? [];
  });
  expect(quoted.flatMap(listNames).filter((name) => typescript.has(name) && !csharp.has(name))).toEqual([]);
});
