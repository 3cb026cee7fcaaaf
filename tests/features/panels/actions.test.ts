import { describe, expect, it } from 'vitest';
import { offeredActions } from '../../../src/features/panels/Actions/offered.ts';
import { actHere } from '../../../src/features/panels/actions.ts';
import { nodeActions } from '../../../src/features/panels/NodeMenu/nodeActions.ts';
import type { Session } from '../../../src/playback/session.ts';
import type { Command, WorldView } from '../../../src/simulation/kernel/types.ts';
import { cutOffCommand } from '../../../src/simulation/scenarios/cutOff.ts';
import { readLink } from '../../../src/simulation/scenarios/link.ts';
import { writeLink } from '../../../src/simulation/scenarios/linkPacking.ts';
import { checkScenario } from '../../../src/simulation/scenarios/schema.ts';
import type { Scenario, World } from '../../../src/simulation/scenarios/types.ts';
import { catalogue } from '../../../src/worlds/released.ts';
import { sessionOf } from './withSession.tsx';

/** All that the stage's actions would write now: each slider to its ends, and a cut of every size. */
function onStage(world: World, view: WorldView): readonly Command[] {
  return world.actions.flatMap((action) => {
    if (action.kind === 'press') return action.command(view) ?? [];
    if (action.kind === 'cutOff') {
      const counts = Array.from({ length: action.range(view).most + 1 }, (_, count) => count);
      return counts.flatMap((count) => cutOffCommand(action, view, count) ?? []);
    }
    const parameter = world.parameters.find(({ name }) => name === action.parameter);
    if (parameter?.kind !== 'number') throw new Error(`${action.id} is no slider`);
    return [parameter.max, parameter.min].map((value) => ({ do: 'set', parameter: action.parameter, value }));
  });
}

/** All that buttons and menus offer at the moment that the session shows. */
function offered(session: Session): readonly Command[] {
  const { world, frame } = session.getState();
  const { view } = frame;
  const all = view.addresses();
  const message = view.inFlight()[0]?.id;
  return [
    ...offeredActions(world, view).map(({ command }) => command),
    ...all.flatMap((address) => nodeActions(world, view, address).map(({ command }) => command)),
    ...(['cut', 'mend'] as const).flatMap((verb) => [
      { do: verb, from: all[0], to: all.at(-1) },
      { do: verb, from: all.at(-1), to: all[0], bothWays: false },
    ]),
    ...(message === undefined
      ? []
      : [
          { do: 'delay', message, byMs: 30 },
          { do: 'drop', message },
        ]),
  ];
}

/** The first scenario of each world, and those whose cast differs most from it. */
const SCENARIOS = catalogue.worlds.map((world) => ({
  world: world.id,
  presets: catalogue.presets.filter((preset) => preset.world === world.id).filter((_, place) => place % 6 === 0),
}));

/** Presses all of them at four moments of the run, and reads what came of it as a file would be read. */
function pressAll({ preset, untilMs }: Scenario, offers: (session: Session) => readonly Command[]) {
  const session = sessionOf(preset!);
  for (const share of [0, 0.1, 0.4, 0.8]) {
    session.getState().seek(untilMs * 1_000 * share);
    for (const command of offers(session)) {
      const { scenario: before, frame } = session.getState();
      // The first action ends the replay of a record, too.
      const count = frame.view.parameters.asRecorded === true ? 2 : 1;
      session.getState().perform(command);
      const { scenario, notice } = session.getState();
      expect(scenario.script.length - before.script.length, `${preset}: ${JSON.stringify(command)}: ${notice}`).toBe(
        count,
      );
    }
  }
  expect(checkScenario(session.getState().scenario, catalogue)).toMatchObject({ ok: true });
}

describe('a run in which everything was pressed that the page offers', () => {
  it.each(SCENARIOS)('is a scenario still: $world', ({ presets }) => {
    for (const preset of presets) pressAll(preset, offered);
  });
});

describe.each(catalogue.worlds.map((world) => [world.id, world] as const))(
  'the actions on the stage: %s',
  (id, world) => {
    const presets = catalogue.presets.filter((preset) => preset.world === id);

    it('leave a scenario a scenario, all of them, at any moment', () => {
      for (const preset of presets) pressAll(preset, (session) => onStage(world, session.getState().frame.view));
    });

    it('are things to do in each scenario that chooses them', () => {
      for (const { preset, untilMs, actions = world.actions.slice(0, 3).map((action) => action.id) } of presets) {
        const session = sessionOf(preset!);
        const able = new Set<string>();
        for (const share of [0, 0.1, 0.2, 0.4, 0.6, 0.8, 1]) {
          session.getState().seek(untilMs * 1_000 * share);
          const { view } = session.getState().frame;
          for (const action of world.actions) {
            if (action.kind !== 'press' || action.command(view) !== undefined) able.add(action.id);
          }
        }
        expect(actions.filter((action) => !able.has(action), preset)).toEqual([]);
      }
    });
  },
);

it('lets a menu act in a run that has ended: the run continues, and the action is done', () => {
  const session = sessionOf('naive');
  const { untilMicros, seek } = session.getState();
  seek(untilMicros);
  actHere(session, { do: 'crash', target: 'worker-1' });
  const after = session.getState();
  expect(after.notice).toBeUndefined();
  expect(after.untilMicros).toBeGreaterThan(untilMicros);
  expect(after.scenario.script.at(-1)).toMatchObject({ do: 'crash', target: 'worker-1' });
});

it.each([
  'kill-the-leader',
  // Its session of 60 seconds runs out first.
  'defaults-etcd',
])(
  'leaves an action 11 ms before the end of a run the time to show its result, also for those who get the link: %s',
  (id) => {
    const session = sessionOf(id);
    const { seek, perform } = session.getState();
    seek(session.getState().untilMicros - 11_000);
    const leaders = () => session.getState().frame.figures.get('leader')?.value;
    expect(leaders()).toBeGreaterThan(0);
    perform({ do: 'crash', target: 'leader' });
    seek(session.getState().viewMicros + 1_000);
    expect(leaders()).toBe(0);
    seek(session.getState().untilMicros);
    expect(leaders()).toBeGreaterThan(0);
    const { scenario } = session.getState();
    expect(readLink(writeLink(scenario, {}, catalogue), catalogue)).toMatchObject({ ok: true, value: { scenario } });
  },
);
