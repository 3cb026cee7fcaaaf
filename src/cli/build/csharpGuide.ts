import { readFileSync } from 'node:fs';
import { createCSharpGuide } from '../../grader/programs/csharpGuide.ts';
import type { ProgramGuide } from '../../grader/programs/servedFile.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import type { RuleHost } from '../context.ts';

/** A program's guide, with the code from the package's `csharp/programs`. */
export const getCSharpGuide = (program: Program, { csharpUrl }: Pick<RuleHost, 'csharpUrl'>): ProgramGuide =>
  createCSharpGuide(program, (path) => readFileSync(new URL(`programs/${path}`, csharpUrl), 'utf8'));
