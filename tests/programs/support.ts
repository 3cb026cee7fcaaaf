import { readFileSync } from 'node:fs';
import { compileProgram } from '../../src/grader/programs/runtime.ts';
import { loadEngine } from '../../src/grader/sandbox/sandbox.ts';
import type { Program } from '../../src/worlds/shared/programs/program.ts';

export const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

export const compile = (program: Program, code: string) => compileProgram(engine, program, code);
