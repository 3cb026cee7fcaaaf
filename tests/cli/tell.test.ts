import { expect, test } from 'vitest';
import { findOutage } from '#worlds/registry/outages.ts';
import { runCli } from '../support/runCli.ts';

test('a real outage ends with its differences from the simulation and a link to its report', async () => {
  const { differences: different, report } = findOutage('cloudflare-2020')!;
  const { status, stdout } = await runCli(['tell', 'cloudflare-2020']);
  expect(status).toBe(0);
  expect(stdout).toContain(`\nWhat was different\n  ${different}\n`);
  expect(stdout.endsWith(`${report.title}\n  ${report.url}\n`)).toBe(true);
  expect((await runCli(['tell', 'elect'])).stdout).not.toContain('What was different');
});
