import { expect, test } from 'vitest';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPreset, openSession } from '../../support/librarySession.ts';
import { stages } from '../../support/stages.ts';

const MAX_EVENTS = 1_500;
const MAX_JOBS = 40;

function openRun(scenario: Scenario) {
  const session = openSession(scenario);
  const history = session.history();
  while (history.frontier.eventCount < MAX_EVENTS && history.stepOne());
  function getRoute(itemId: number, untilMicros?: number) {
    const entries = session
      .getState()
      .queryEventLog({ itemId, untilMicros })
      .map(({ entry }) => entry);
    return entries.flatMap((entry) => stages[scenario.world]!.getHops!(entry, entries));
  }
  return { history, getRoute };
}

test('a job whose visibility timeout expires still reaches the album through its worker', () => {
  const script = [{ atMs: 11_033.3, do: 'set', parameter: 'processingMs', value: 4_500 }];
  const route = openRun({ ...getPreset('sandbox-retries')!, seed: 3, script }).getRoute(23, 25_166_126);
  const worker = route[1]![1];
  expect(worker).toMatch(/^worker-/);
  expect(route).toEqual([
    ['producer-1', 'broker'],
    ['broker', worker],
    [worker, 'result-store'],
  ]);
});

test.for(catalogue.presets.filter(({ world }) => stages[world]!.getHops))(
  'the routes in $preset use only links that have carried a message',
  (scenario) => {
    const { history, getRoute } = openRun(scenario);
    const used = new Set<string>();
    history.replay(0, MAX_EVENTS, (entry) => {
      if (isKind(entry, 'messageDelivered')) used.add([entry.data.from, entry.address].join());
    });
    const hops = Array.from({ length: MAX_JOBS }, (_, index) => getRoute(index + 1)).flat();
    expect(hops.filter((hop) => !used.has(hop.join()))).toEqual([]);
  },
);
