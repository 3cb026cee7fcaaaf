import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runCli } from '../support/runCli.ts';

/* What `why` and `fixes` must say about scenarios that were rebuilt from public incident reports. */

const getPath = (report: string) => fileURLToPath(new URL(`../cases/reports/${report}.json`, import.meta.url));

async function ask(command: string, report: string, ...options: readonly string[]): Promise<string> {
  const { status, stdout } = await runCli([command, getPath(report), ...options]);
  if (command === 'why') expect(status).toBe(0);
  return stdout;
}

/** Its title with its settings, and its effect. */
const getFirstFix = (stdout: string) => /^ {2}1\. (.*\n.*)$/m.exec(stdout)?.[1];
/** The line after the failure's name and id. */
const getCause = (stdout: string) => /\([a-z-]+\)\n +(.*)$/m.exec(stdout)?.[1];

test('lease-not-released: releasing the lease on shutdown is the first fix', async () => {
  expect(getFirstFix(await ask('fixes', 'lease-not-released'))).toMatch(
    /“Release on shutdown”\.\s+10\.8 s without a leader \(was 2 min 43 s\)/,
  );
});

describe('throttle-burns-receives', () => {
  test('four workers are the first fix', async () => {
    const fix = getFirstFix(await ask('fixes', 'throttle-burns-receives'));
    for (const fact of [/“Workers” from 12 to 4\./, /No dead letters/, /40 finished jobs/]) expect(fix).toMatch(fact);
  });

  test.each([[[]], [['--about', '40']]])(
    'why %j blames twelve workers for a store that serves four',
    async (options) => {
      const stdout = await ask('why', 'throttle-burns-receives', ...options);
      expect(stdout).toContain('Each refusal used up a delivery');
      expect(getCause(stdout)).toMatch(/(Workers” \(12\)|12 workers).* 4\b/);
    },
  );
});

test('long-handler: the cause is a poll interval that is shorter than one record, not the partitions', async () => {
  const cause = getCause(await ask('why', 'long-handler'));
  expect(cause).toMatch(/One record takes 1 min, but the max poll interval is 30 s/);
  expect(cause).not.toMatch(/partition/i);
});

test.each(['l1-one-try-to-renew', 'h2-liveness-one-replica', 'q2-fifo-thousand-deliveries', 'r2-dead-voters'])(
  '%s: a harm is not played down because it violates no guarantee',
  async (report) => {
    const { status, stdout, stderr } = await runCli(['fixes', getPath(report)]);
    expect(status).toBe(1);
    expect(stdout + stderr).not.toContain('violates no guarantee');
  },
);

test('k2-random-key: the backlog is explained, and order matters only to those who need it', async () => {
  const stdout = await ask('fixes', 'k2-random-key');
  expect(getCause(stdout)).toMatch(/no consumer was running for 10 min\. Only 2 of the 4 consumers/);
  expect(stdout).toMatch(/stay in order: violated .* if you need order/);
});
