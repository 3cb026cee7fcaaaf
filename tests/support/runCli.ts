import { Readable } from 'node:stream';
import { main } from '#cli/main.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/** Runs the CLI in-process, and returns its exit status and output. */
export async function runCli(args: readonly string[], stdin = '') {
  const output = { stdout: '', stderr: '' };
  const sink = (name: keyof typeof output) => ({
    write(text: string) {
      output[name] += text;
      return true;
    },
    once: () => {},
  });
  const status = await main(args, {
    createWorker: () => createLocalWorker(getWorld),
    stdin: Readable.from([Buffer.from(stdin)]),
    stdout: sink('stdout'),
    stderr: sink('stderr'),
  });
  return { status, ...output };
}
