import { expect, test } from 'vitest';
import { main } from '#cli/main.ts';

async function runLogs(...args: readonly string[]) {
  const [out, err]: [string[], string[]] = [[], []];
  const sink = (lines: string[]) => ({ write: (text: string) => lines.push(text) > 0 });
  const status = await main(['logs', ...args], { stdout: sink(out) as never, stderr: sink(err) as never });
  return { status, out: out.join(''), err: err.join('') };
}

test('prints the queries for one system, or for all', async () => {
  const hangfire = await runLogs('hangfire');
  expect(hangfire.out).toContain('FROM HangFire.State');
  expect(hangfire.out).toContain('FROM hangfire.state');
  expect(hangfire.out).not.toContain('BullMQ');
  expect((await runLogs()).out).toContain('BullMQ');
});

test('rejects an unknown system and lists the known ones', async () => {
  const { status, err } = await runLogs('kafka');
  expect(status).toBe(2);
  expect(err).toContain('there is no query for "kafka": expected Azure Service Bus,');
});
