import { readFileSync } from 'node:fs';
import { gradeLevel } from '#runs/grader/programs/levels.ts';
import { compileProgram } from '#runs/grader/programs/runtime.ts';
import { loadEngine } from '#runs/grader/sandbox/sandbox.ts';
import type { Program } from '#worlds/common/programs/program.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

export const compile = (program: Program, code: string) => compileProgram(engine, program, code);

/** Describes the first run that fails. It adds the rules that were breached until then to `breached`. */
export async function findFailure(
  program: Program,
  code: string,
  levels: Program['levels'],
  seeds?: number,
  breached = new Set<string>(),
) {
  const open = compile(program, code);
  for (const level of levels) {
    const { failed, warnings } = await gradeLevel(program, level, open, seeds);
    for (const { rule } of warnings) breached.add(rule);
    if (failed) return `${level.id}, seed ${failed.scenario.seed}: ${failed.harms.find(Boolean)!.sentence}`;
  }
  return undefined;
}
