import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect } from 'vitest';
import { csharp } from '#cli/build/csharp.ts';
import { runDotnet } from '#cli/build/dotnet.ts';
import type { CompiledProgram, Compiler } from '#cli/build/language.ts';
import type { RuleHost } from '#cli/context.ts';
import type { OpenHost } from '#runs/grader/programs/runtime.ts';
import type { Program } from '#worlds/common/programs/program.ts';

export const POLLY_VERSION = '8.9.1';

export const createRuleHost = (folder: string): RuleHost => ({
  threadUrl: new URL('../../scripts/packaging/programThread.mjs', import.meta.url),
  engineUrl: new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url),
  csharpUrl: new URL('../../csharp/', import.meta.url),
  folder,
});

/**
 * Call it at the top of a file or in `describe`, whose tests then share a project and a warm compiler. `compile` closes
 * the previous program. Before the first compilation, `prepare` creates `Lockstep.csproj` in `folder`.
 */
export function setUpCompiler(program: Program) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  const name = 'Learner.cs';
  let compiler: Compiler | undefined;
  let compiled: CompiledProgram | undefined;
  afterAll(async () => {
    await compiled?.close();
    await compiler?.close();
    rmSync(folder, { recursive: true });
  });
  async function prepare(): Promise<Compiler> {
    compiler ??= await csharp.prepare({ program, name, path: join(folder, name) }, createRuleHost(folder));
    return compiler;
  }
  async function compile(code: string): Promise<OpenHost> {
    await compiled?.close();
    compiled = undefined;
    compiled = await (await prepare()).compile(code);
    return compiled.open;
  }
  return { folder, prepare, compile };
}

/** Runs a command that must succeed, and returns its output. */
export async function expectDotnet(args: readonly string[], folder: string): Promise<string> {
  const { succeeded, output } = await runDotnet(args, folder);
  expect(succeeded, output).toBe(true);
  return output;
}
