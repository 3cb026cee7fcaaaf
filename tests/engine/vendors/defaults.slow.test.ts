import { expect, test } from 'vitest';
import { STACKS, type StackId } from '#engine/vendors/stacks.ts';
import { VENDOR_ROWS } from '#engine/vendors/table.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import { runCli } from '../../support/runCli.ts';

/** A run without faults. Kafka's default of one partition can serve only a light load. */
const RUNS: Record<string, string> = {
  'work-queue': 'sandbox-retries --until-ms 3m --set',
  distribution: 'sandbox-uneven --until-ms 3m --set',
  'leader-election': 'sandbox-leader --until-ms 3m --set',
  'replicated-queue': 'sandbox-raft --until-ms 15s --set',
  streams: 'sandbox-stream --until-ms 3m --set arrivalRatePerSecond=1',
  'shared-state': 'sandbox-counter --until-ms 3m --set',
};

/** The settings without which a stack's keys have no effect. */
const MODES: Record<string, string[]> = {
  consul: ['strategy=lockDelay'],
  'redis-sentinel': ['strategy=heartbeat'],
  'event-hubs': ['ownership=leases'],
  kcl: ['ownership=leases'],
};

/** Each default under the vendor's key, or under our name if the vendor can't write it. */
function getDefaultPairs(stack: StackId) {
  const rows = VENDOR_ROWS.filter(({ stacks }) => stacks.includes(stack));
  return rows
    .filter((row) => row === rows.find(({ setting }) => setting === row.setting))
    .map((row) => {
      const [key, text] = [row.keys[0]?.replace(/^--/, ''), writeVendorValue(row, row.default)];
      return key === undefined || text === undefined ? `${row.setting}=${row.default}` : `${key}=${text}`;
    });
}

const cases = Object.entries(STACKS).flatMap(([stack, { worlds }]) => worlds.map((world) => ({ stack, world })));

test.for(cases)('the defaults of $stack give a healthy run in $world', async ({ stack, world }) => {
  const pairs = [...(MODES[stack] ?? []), ...getDefaultPairs(stack as StackId)];
  const { stdout, stderr } = await runCli(['why', ...RUNS[world]!.split(' '), ...pairs, '--stack', stack]);
  expect(stdout + stderr).toBe('Nothing went wrong in this run.\n');
});
