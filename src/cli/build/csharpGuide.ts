import { readFileSync } from 'node:fs';
import { createCSharpGuide } from '#runs/grader/programs/csharpGuide.ts';
import type { ProgramGuide } from '#runs/grader/programs/servedFile.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import type { RuleHost } from '../context.ts';

/** A program's guide, with the code from the package's `csharp/programs`. */
export const getCSharpGuide = (program: Program, { csharpUrl }: Pick<RuleHost, 'csharpUrl'>): ProgramGuide =>
  createCSharpGuide(program, (path) => readFileSync(new URL(`programs/${path}`, csharpUrl), 'utf8'));
