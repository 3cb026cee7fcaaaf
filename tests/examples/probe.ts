import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { afterAll, beforeAll, onTestFinished } from 'vitest';
import type { LanguageId } from '#runs/grader/programs/servedFile.ts';
import type { ProgramKind } from '../../examples/chaos/program.ts';

const PROBES = 'tests/examples/probes';

async function buildCSharp(kind: ProgramKind, folder: string): Promise<void> {
  for (const part of ['shared', kind]) cpSync(`examples/csharp/${part}`, folder, { recursive: true });
  cpSync(`${PROBES}/${kind}.cs`, join(folder, `${kind}.cs`));
  const options = ['--disable-build-servers', '-warnaserror', '-p:NuGetAudit=false'];
  await promisify(execFile)('dotnet', ['build', ...options, '-o', 'bin'], { cwd: folder });
}

/** Call this in a suite. It returns a function that starts a probe: a program that makes the calls that a test names. */
export function prepareProbe(language: LanguageId, kind: ProgramKind) {
  let folder: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'lockstep-probe-'));
    if (language === 'csharp') await buildCSharp(kind, folder);
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  return (settings: NodeJS.ProcessEnv) => {
    const env = { PATH: process.env.PATH, HOME: folder, ...settings };
    const nodeArgs = ['--import', 'tsx', `examples/adapters/${kind}/main.ts`, `${PROBES}/program.ts`];
    const child =
      language === 'csharp'
        ? spawn('dotnet', [join(folder, 'bin/App.dll')], { env })
        : spawn(process.execPath, nodeArgs, { env });
    const closed = once(child, 'close');
    const stderr = text(child.stderr);
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    onTestFinished(async () => {
      child.kill();
      await closed;
    });
    return {
      /** Returns `ok`, `null`, the name of the error that the program caught, or how the process ended. */
      async call(name: string): Promise<string | { status: number; stderr: string }> {
        child.stdin.write(`${name}\n`);
        const line = await lines.next();
        return line.done ? { status: (await closed)[0], stderr: await stderr } : line.value;
      },
    };
  };
}

export const createWorkerSettings = (url: string) => ({
  SQS_ENDPOINT: url,
  QUEUE_URL: `${url}/123456789012/jobs`,
  DEAD_LETTER_URL: `${url}/123456789012/dead`,
  PHOTOS_URL: `${url}/photos`,
  ALBUM_URL: `${url}/album`,
  AWS_REGION: 'us-east-1',
  AWS_ACCESS_KEY_ID: 'dummy',
  AWS_SECRET_ACCESS_KEY: 'dummy',
  AWS_EC2_METADATA_DISABLED: 'true',
});
