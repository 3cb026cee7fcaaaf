import { expect, test } from 'vitest';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { formatCommand } from '#engine/simulation/scenarios/formatCommand.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

test.each<{ command: Command; spoken: string }>([
  { command: { do: 'crash', target: 'worker-1' }, spoken: 'Kill worker 1' },
  { command: { do: 'wipeDisk', target: 'broker' }, spoken: 'Wipe disk on the queue' },
  { command: { do: 'set', parameter: 'workers', value: 3 }, spoken: 'Set “Workers” to 3' },
  { command: { do: 'cut', from: 'worker-1', to: 'broker' }, spoken: 'Cut link between worker 1 and the queue' },
  {
    command: { do: 'partition', sides: [['worker-1'], ['worker-2']] },
    spoken: 'Network partition: worker 1 apart from worker 2',
  },
  {
    command: { do: 'slow', target: 'dead-letter-queue', factor: 4 },
    spoken: 'Slow down the dead-letter queue by a factor of 4',
  },
  {
    command: { do: 'drop', kind: 'delete', from: 'worker-1', to: 'broker' },
    spoken: 'Drop message: delete between worker 1 and the queue',
  },
])('words $command.do for screen readers', ({ command, spoken }) => {
  expect(formatCommand(command, getWorld('work-queue')!, { isSpoken: true })).toBe(spoken);
});
