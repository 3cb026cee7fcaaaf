import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'lockstep command '));
afterAll(() => rmSync(folder, { recursive: true }));

/** In a process group of its own, which is gone once all its children are. */
const build = (file: string, ...options: string[]) =>
  spawn(process.execPath, ['scripts/sim.mjs', 'build', 'coordinator', join(folder, file), ...options], {
    detached: true,
  });

test('creates the starter, grades it as JSON, and leaves no process', async () => {
  const command = build('Coordinator.cs', '--json');
  const [output, [status]] = await Promise.all([text(command.stdout), once(command, 'exit')]);
  expect(status).toBe(1);
  expect(JSON.parse(output).levels[0]).toMatchObject({
    id: 'one-leader',
    failure: { check: 'No job is assigned twice' },
  });
  expect(() => process.kill(-command.pid!, 0)).toThrow('ESRCH');
});

test('stops .NET if only the command gets a signal', async () => {
  copyFileSync('csharp/programs/coordinator/bad-day.cs', join(folder, 'Right.cs'));
  const command = build('Right.cs');
  await once(command.stdout, 'data');
  command.kill('SIGINT');
  expect(await once(command, 'exit')).toEqual([130, null]);
  expect(() => process.kill(-command.pid!, 0)).toThrow('ESRCH');
});
