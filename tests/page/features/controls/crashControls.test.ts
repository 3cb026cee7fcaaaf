import { expect, test } from 'vitest';
import { readOption } from '#engine/simulation/scenarios/fixRows.ts';
import { findPlaygroundGesture } from '#page/features/live/playgroundGestures.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { openLink } from '../../../runs/forks/support.ts';

const CRASH = 'do=crash:worker-2;processOnly=true@500';

const open = (query: string) => openLink(`#/play?s=${query}&t=1000`);

test.each([
  ['sandbox-uneven', 'worker-2', ['Kill', 'Crash the process']],
  ['sandbox-uneven', 'dispatcher', ['Kill']],
  [`sandbox-uneven&${CRASH}`, 'worker-2', ['Kill']],
  [`sandbox-uneven&${CRASH},crash:worker-2@600`, 'worker-2', []],
  ['sandbox-uneven&set=nodeCpus:2', 'worker-2', ['Kill']],
])('in %s, the menu of %s has the crashes %j', (query, address, labels) => {
  const { world, frame } = open(query).state;
  const crashes = getNodeActions(world, frame.view, address).filter((action) => action.do === 'crash');
  expect(crashes.map(({ label }) => label)).toEqual(labels);
});

test('a participant in a live room may crash a process', () => {
  const { state, playground } = open('sandbox-uneven');
  const gesture = findPlaygroundGesture(state, playground, [{ do: 'crash', target: 'worker-2', processOnly: true }]);
  expect(gesture?.description).toBe('crashed the process of worker 2');
});

test.each([
  [`poison&${CRASH}`, /only load balancing/],
  ['sandbox-uneven&do=crash:dispatcher;processOnly=true@500', /expected a worker/],
])('refuses %s', (query, sentence) => {
  expect(() => open(query)).toThrow(sentence);
});

test.each([
  ['set=breakerFailures:2', 'Errors only'],
  ['do=set:breakerFailures=2@500', 'Errors only'],
  ['do=set:breakerFailures=2@500,set:breakerFailures=0@600', 'Off'],
  ['set=breakerFailures:2,breakerTimeoutMs:3000', 'On'],
])('with %s, the circuit breaker reads “%s”', (query, label) => {
  const { playground, state } = open(`sandbox-uneven&${query}`);
  const row = playground.fixes.find(({ id }) => id === 'breaker')!;
  expect(readOption(row, state.frame.view.parameters)?.label).toBe(label);
});
