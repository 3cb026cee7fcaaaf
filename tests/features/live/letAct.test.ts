import { expect, test } from 'vitest';
import { canBeBroken, letAct } from '../../../src/features/live/letAct.ts';
import type { Command } from '../../../src/simulation/kernel/types.ts';
import { workQueueSession } from '../panels/Stage/support.ts';

const crash: Command = { do: 'crash', target: 'worker-1' };

function playing() {
  const session = workQueueSession();
  session.getState().play();
  return session;
}

test.each<[Command, string]>([
  [crash, 'crashed worker 1'],
  [{ do: 'cut', from: 'broker', to: 'worker-2' }, 'cut the link from the queue to worker 2'],
  [{ do: 'partition', sides: [['worker-1'], ['rest']] }, 'split the network'],
])('others do to the wall’s run what its stage offers: %j', (command, deed) => {
  const session = playing();
  expect(letAct(session, command)).toBe(deed);
  expect(session.getState().scenario.script).toMatchObject([command]);
});

test.each<Command>([
  { ...crash, words: 'Pair 3 was here' },
  { do: 'crash', target: 'Pair 3 was here' },
  { do: 'partition', sides: [['worker-1'], ['rest']], id: 'Pair 3 was here' },
  { do: 'heal', id: 'Pair 3 was here' },
  { do: 'drop', kind: 'Pair 3 was here' },
  { do: 'set', parameter: 'seed', value: 1 },
])('%j changes nothing, so no words of others come into a link', (command) => {
  const session = playing();
  const { scenario } = session.getState();
  expect(letAct(session, command)).toBeUndefined();
  expect(session.getState().scenario).toBe(scenario);
  // Why it was refused is of no use on the wall.
  expect(session.getState().notice).toBeUndefined();
});

test('nobody acts while the wall stands still, or in the past', () => {
  const session = workQueueSession({ atMs: 500 });
  expect(letAct(session, crash)).toBeUndefined();
  session.getState().seek(100_000);
  session.getState().play();
  expect(canBeBroken(session)).toBe(false);
  expect(letAct(session, crash)).toBeUndefined();
  expect(session.getState().scenario.script).toEqual([]);
});
