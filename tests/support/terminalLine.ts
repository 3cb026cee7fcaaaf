import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { createLocalWorker } from '../../src/analysis/localWorker.ts';
import { main } from '../../src/cli/main.ts';
import { worldOf } from '../../src/worlds/index.ts';
import { afterFailure } from '../../src/worlds/work-queue/exercises/afterFailure/index.ts';

/** What a command line came to: its exit status, and the names in the JSON that it printed, each with the way to it. */
export type Came = { readonly status: number; readonly names: readonly string[] };

/** A program that answers every question with the same decision. */
const PROGRAM = `import { createInterface } from 'node:readline';
createInterface({ input: process.stdin }).on('line', () => console.log('{"do":"giveUp"}'));`;

/** Runs a command line in a folder of its own, with a rule and a program in it. `FILE` is where it may write. */
export async function runLine(
  line: string,
  goodRule = afterFailure.solution.code,
): Promise<Came & { readonly said: string }> {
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
      .map((word) => (word === 'FILE' ? file : word === 'PROGRAM' ? `"${process.execPath}" program.mjs` : word)),
    {
      createWorker: () => createLocalWorker(worldOf),
      stdin: Readable.from(['{"format":1,"preset":"naive"}']),
      stdout: sink((text) => {
        stdout += text;
      }),
      stderr: sink((text) => {
        stderr += text;
      }),
      ruleHost: {
        threadUrl: new URL('../../scripts/programThread.mjs', import.meta.url),
        engineUrl: new URL('../../node_modules/quickjs-wasi/quickjs.wasm', import.meta.url),
        csharpUrl: new URL('../../docs/csharp/', import.meta.url),
        folder,
      },
    },
  );
  const said = [status, existsSync(file), stdout, stderr].join('\n');
  rmSync(folder, { recursive: true });
  return { status, names: [...namesIn(stdout)].sort(), said };
}

/** What they hold is named by other lists, and by the run. */
const BY_ID = ['measures', 'parameters', 'processes', 'scenario', 'vary', 'words'];

/** Those of a JSON text, or of its first line. */
function namesIn(text: string): ReadonlySet<string> {
  const names = new Set<string>();
  const visit = (value: unknown, way: string) => {
    if (Array.isArray(value)) for (const one of value) visit(one, way);
    else if (typeof value === 'object' && value !== null)
      for (const [name, one] of Object.entries(value)) {
        names.add(way + name);
        if (Array.isArray(one) || !BY_ID.includes(name)) visit(one, `${way}${name}.`);
      }
  };
  for (const part of [text, text.split('\n', 1)[0]!])
    try {
      visit(JSON.parse(part), '');
      break;
    } catch {
      // Sentences hold no names.
    }
  return names;
}
