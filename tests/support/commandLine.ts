import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { main } from '#cli/main.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';

/** A command's exit status, and the field paths of the JSON that it printed. */
export type CommandOutcome = { readonly status: number; readonly names: readonly string[] };

/** A program that answers every question with the same decision. */
const PROGRAM = `import { createInterface } from 'node:readline';
createInterface({ input: process.stdin }).on('line', () => console.log('{"do":"giveUp"}'));`;

/**
 * Runs a command line in a temporary folder that holds a good rule, a bad rule and a program. `FILE` stands for an
 * output path, and `PROGRAM` for the command that starts the program.
 */
export async function runCommandLine(
  line: string,
  goodRule = afterFailure.solution.code,
): Promise<CommandOutcome & { readonly said: string; readonly stdout: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-line-'));
  writeFileSync(join(folder, 'good.ts'), goodRule);
  writeFileSync(join(folder, 'bad.ts'), afterFailure.starter.code);
  writeFileSync(join(folder, 'program.mjs'), PROGRAM);
  const file = join(folder, 'file');
  let stdout = '';
  let stderr = '';
  const sink = (add: (text: string) => void) => ({
    write(text: string) {
      add(text);
      return true;
    },
    once: () => {},
  });
  const status = await main(
    line
      .split(' ')
      .map((arg) => (arg === 'FILE' ? file : arg === 'PROGRAM' ? `"${process.execPath}" program.mjs` : arg)),
    {
      createWorker: () => createLocalWorker(getWorld),
      stdin: Readable.from(['{"format":1,"preset":"naive"}']),
      stdout: sink((text) => {
        stdout += text;
      }),
      stderr: sink((text) => {
        stderr += text;
      }),
      ruleHost: {
        threadUrl: new URL('../../scripts/packaging/programThread.mjs', import.meta.url),
        engineUrl: new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url),
        csharpUrl: new URL('../../csharp/', import.meta.url),
        folder,
      },
    },
  );
  const said = [status, existsSync(file), stdout, stderr].join('\n');
  rmSync(folder, { recursive: true });
  return { status, names: [...getFieldPaths(stdout)].sort(), said, stdout };
}

/** The keys of these objects are ids that depend on the run, and other lists cover them. */
const ID_KEYED_FIELDS = ['measures', 'parameters', 'processes', 'scenario', 'vary', 'words'];

/** The field paths of a JSON text, or of its first line. */
function getFieldPaths(text: string): ReadonlySet<string> {
  const names = new Set<string>();
  const visit = (value: unknown, prefix: string) => {
    if (Array.isArray(value)) for (const child of value) visit(child, prefix);
    else if (typeof value === 'object' && value !== null)
      for (const [name, child] of Object.entries(value)) {
        names.add(prefix + name);
        if (Array.isArray(child) || !ID_KEYED_FIELDS.includes(name)) visit(child, `${prefix}${name}.`);
      }
  };
  for (const part of [text, text.split('\n', 1)[0]!])
    try {
      visit(JSON.parse(part), '');
      break;
    } catch {
      // Not JSON, so there are no fields.
    }
  return names;
}
