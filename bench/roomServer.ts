import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listen } from '#cli/live/http.ts';
import { createLiveServer } from '#cli/live/server.ts';

/** The server's resource use so far. */
export type ResourceUsage = { readonly cpuMs: number; readonly memoryMB: number };

/** Runs a live server in this process, and replies to each IPC message with its resource use. */
export async function runBenchServer(): Promise<void> {
  const pageFolder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  writeFileSync(join(pageFolder, 'index.html'), '<html lang="en"></html>');
  const listening = await listen(createLiveServer({ pageFolder, addresses: ['http://127.0.0.1/'] }), 0, '127.0.0.1');
  rmSync(pageFolder, { recursive: true });
  if (!listening.ok) throw new Error(listening.problem.sentence);
  process.on('message', () => {
    const { user, system } = process.cpuUsage();
    process.send!({ cpuMs: (user + system) / 1000, memoryMB: process.memoryUsage().rss / 1e6 } satisfies ResourceUsage);
  });
  process.send!(listening.value);
}
