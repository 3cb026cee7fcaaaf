// One side of `logs.mjs`. It imports a single file, because a process's peak memory can't be reset.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { importLog } from '#tools/log-parser/importLog.ts';

export type ImportCost = { readonly seconds: number; readonly megabytes: number; readonly digest: string };

process.on('message', (path: string) => {
  const before = process.cpuUsage();
  const result = importLog(readFileSync(path));
  const { user, system } = process.cpuUsage(before);
  if (!result.ok) throw new Error(result.problem.sentence);
  process.send!({
    seconds: (user + system) / 1e6,
    megabytes: (process.resourceUsage().maxRSS * 1_024) / 1e6,
    digest: createHash('sha256').update(JSON.stringify(result)).digest('hex'),
  } satisfies ImportCost);
});
