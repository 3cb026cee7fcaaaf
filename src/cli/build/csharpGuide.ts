import { readFileSync } from 'node:fs';
import type { ProgramGuide } from '../../grader/programs/servedFile.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import type { RuleHost } from '../context.ts';

export function getCSharpGuide(program: Program, host: RuleHost): ProgramGuide {
  const starter = readFileSync(new URL(`programs/${program.id}/starter.cs`, host.csharpUrl), 'utf8');
  const levels = program.levels.map(({ id, brief, idea, hint, introduces }) => [
    id,
    { brief, idea, hint, introduces, solution: starter },
  ]);
  return { starter, api: program.api, limitations: program.limitations, levels: Object.fromEntries(levels) };
}
