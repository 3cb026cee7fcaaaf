import { createCSharpGuide } from '#runs/grader/programs/csharpGuide.ts';
import { withGuide } from '#runs/grader/programs/servedFile.ts';
import type { Program } from '#worlds/common/programs/program.ts';

const sources = import.meta.glob<string>('../../../../csharp/programs/*/*.cs', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const readFile = (path: string): string => sources[`../../../../csharp/programs/${path}`]!;

/** The program with its texts, its starter and its solutions in C#. */
export const toCSharpProgram = (program: Program): Program => withGuide(program, createCSharpGuide(program, readFile));
