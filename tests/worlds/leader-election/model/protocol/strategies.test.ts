import { describe, expect, test } from 'vitest';
import { type Coordinator, strategies } from '#worlds/leader-election/model/protocol/index.ts';
import { ElectionRun } from '../../../../support/electionRun.ts';

describe.each(strategies)('$id', ({ id, coordinator: { machine } }) => {
  test('every transition out of `leading` ends by stepping down', () => {
    const { transitions, always = [] } = machine.root.states.leading!;
    const exits = [...[...transitions.values()].flat(), ...always].filter(({ target }) => target !== undefined);
    expect(exits.length).toBeGreaterThan(0);
    for (const { actions } of exits) expect(actions.at(-1)).toMatch(/^stepDown/);
  });

  test.each([1, 2, 3])('under random faults, the role in the data matches the machine’s state (seed %i)', (seed) => {
    const run = new ElectionRun({ strategy: id, faultIntervalMs: 1_000 }, [], seed);
    for (let ms = 100; ms <= 35_000; ms += 100) {
      const { view } = run.runUntil(ms).simulation;
      for (const address of view.addresses()) {
        const { kind, state, data } = view.process(address)!;
        if (kind !== 'coordinator' || data === undefined) continue;
        const { role, isLeading } = data as Coordinator;
        expect([role, isLeading]).toEqual([state, state === 'leading']);
      }
    }
  });
});
