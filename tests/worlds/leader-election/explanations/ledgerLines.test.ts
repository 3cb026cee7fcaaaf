import { expect, it } from 'vitest';
import { classifyLedgerLines } from '#worlds/leader-election/picture/gateProps.ts';

it('a refused write shows the highest token accepted before it, not after it', () => {
  const write = (number: number, token: number, accepted: boolean) => ({
    ...{ number, token, accepted, jobId: number, worker: 'worker-1', from: `coordinator-${token}`, atMicros: number },
  });
  const lines = classifyLedgerLines([write(1, 1, true), write(2, 1, false), write(3, 2, true), write(4, 1, false)]);
  expect(lines.map(({ look, highest }) => [look, highest])).toEqual([
    ['accepted', 0],
    ['refused', 1],
    ['accepted', 1],
    ['refused', 2],
  ]);
});
