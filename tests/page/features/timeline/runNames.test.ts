import { expect, test } from 'vitest';
import { nameRuns } from '#page/features/timeline/runNames.ts';

const kill = (atMs: number) => ({ do: 'crash', target: 'worker-1', atMs });
const freeze = (atMs: number) => ({ do: 'pause', target: 'worker-1', atMs });

test.for([
  ['an undone action', [kill(5)], [], 'with “crash”', 'without “crash”'],
  ['an added action', [kill(5)], [kill(5), freeze(9)], 'without “pause”', 'with “pause”'],
  ['a replaced action', [kill(5)], [freeze(3)], 'with “crash”', 'with “pause”'],
  ['a repeated action', [kill(5), kill(9)], [kill(5)], 'with “crash” at 9 ms', 'without “crash” at 9 ms'],
  ['the same actions', [kill(5)], [kill(5)], undefined, undefined],
] as const)('two runs are named after %s', ([, one, other, first, second]) => {
  const names = nameRuns(one, other, (commands) => commands[0]!.do);
  expect([names?.first, names?.second].map((name) => name?.replace(/\s/g, ' '))).toEqual([first, second]);
});
