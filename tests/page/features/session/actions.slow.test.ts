import { describe, expect, it } from 'vitest';
import type { Command, WorldView } from '#engine/simulation/kernel/types.ts';
import { cutOffCommand } from '#engine/simulation/scenarios/cutOff.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { writeLink } from '#engine/simulation/scenarios/linkPacking.ts';
import { getSliderMax } from '#engine/simulation/scenarios/parameters.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { getAvailableActions } from '#page/features/details/Actions/availableActions.ts';
import { performAtPlayhead, performKeyAction } from '#page/features/session/actions.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { getWorldModule } from '#page/state/worldModules.ts';
import type { Session } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { createTestSession } from './testSession.tsx';

/** The commands of all stage actions: each button, each slider at both ends, and a partition of every size. */
function getStageCommands(world: World, view: WorldView): readonly Command[] {
  return world.actions.flatMap((action) => {
    if (action.kind === 'press') return action.command(view) ?? [];
    if (action.kind === 'cutOff') {
      const counts = Array.from({ length: action.range(view).most + 1 }, (_, count) => count);
      return counts.flatMap((count) => cutOffCommand(action, view, count) ?? []);
    }
    const parameter = world.parameters.find(({ name }) => name === action.parameter);
    if (parameter?.kind !== 'number') throw new Error(`${action.id} is no slider`);
    return [getSliderMax(parameter), parameter.min].map((value) => ({ do: 'set', parameter: action.parameter, value }));
  });
}

/** The commands that buttons and menus offer at the session's current time. */
function getMenuCommands(session: Session): readonly Command[] {
  const { world, frame } = session.getState();
  const { view } = frame;
  const all = view.addresses();
  const message = view.inFlight()[0]?.id;
  return [
    ...getAvailableActions(world, view).map(({ command }) => command),
    ...all.flatMap((address) => getNodeActions(world, view, address).map(({ command }) => command)),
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

/** Every sixth scenario of each world. */
const SCENARIOS = catalogue.worlds.map((world) => ({
  world: world.id,
  presets: catalogue.presets.filter((preset) => preset.world === world.id).filter((_, index) => index % 6 === 0),
}));

/** As shares of a run's length. */
const MOMENTS = [0, 0.1, 0.4, 0.8];

/** Performs all the commands at some moments, then validates the resulting scenario. */
function performAll(
  { preset, untilMs }: Scenario,
  getCommands: (session: Session) => readonly Command[],
  moments = MOMENTS,
) {
  const session = createTestSession(preset!);
  for (const share of moments) {
    session.getState().seek(untilMs * 1_000 * share);
    for (const command of getCommands(session)) {
      const { scenario: before, frame } = session.getState();
      // The first action also adds an entry that ends the replay of a recorded log.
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

describe('performing every command that the page offers', () => {
  it.each(SCENARIOS)('leaves a valid scenario: $world', ({ presets }) => {
    for (const preset of presets) performAll(preset, getMenuCommands);
  });
});

describe.each(catalogue.worlds.map((world) => [world.id, world] as const))('stage actions: %s', (id, world) => {
  const presets = catalogue.presets.filter((preset) => preset.world === id);

  it('leave a valid scenario, at any time', () => {
    const getCommands = (session: Session) => getStageCommands(world, session.getState().frame.view);
    performAll(presets[0]!, getCommands);
    for (const [index, preset] of presets.entries())
      performAll(preset, getCommands, [MOMENTS[index % MOMENTS.length]!]);
  });

  it('are available at some time in each scenario that lists them', async () => {
    await getWorldModule(id).load();
    for (const { preset, untilMs } of presets) {
      const session = createTestSession(preset!);
      const { scenario } = session.getState();
      const actions = getStageActions(world, scenario).map(({ id }) => id);
      // Like again waits for the steps of a run by hand.
      if (scenario.parameters.byHand) session.getState().open(playToVerdict(world, scenario).scenario);
      const available = new Set<string>();
      const collect = () => {
        const { view } = session.getState().frame;
        for (const action of world.actions) {
          if (action.kind !== 'press' || action.command(view) !== undefined) available.add(action.id);
        }
      };
      for (const share of [0, 0.1, 0.2, 0.25, 0.4, 0.6, 0.8, 1]) {
        session.getState().seek(untilMs * 1_000 * share);
        collect();
        if (actions.every((action) => available.has(action))) break;
      }
      // A button such as Restart waits for a kill.
      if (actions.some((action) => !available.has(action))) {
        performKeyAction(session, 'K');
        // In a playground, the kill waits for its moment.
        session.getState().play();
        while (session.getState().armed.length > 0) session.getState().advance(250);
        collect();
      }
      expect(actions.filter((action) => !available.has(action), preset)).toEqual([]);
    }
  });
});

it('a menu action at the end of a run extends the run and is applied', () => {
  const session = createTestSession('naive');
  const { untilMicros, seek } = session.getState();
  seek(untilMicros);
  performAtPlayhead(session, { do: 'crash', target: 'worker-1' });
  const after = session.getState();
  expect(after.notice).toBeUndefined();
  expect(after.untilMicros).toBeGreaterThan(untilMicros);
  expect(after.scenario.script.at(-1)).toMatchObject({ do: 'crash', target: 'worker-1' });
});

it.each([
  'kill-the-leader',
  // Its 60-second session has to expire first.
  'defaults-etcd',
])('an action 11 ms before the end extends the run enough to show its result, also in the link: %s', (id) => {
  const session = createTestSession(id);
  const { seek, perform } = session.getState();
  seek(session.getState().untilMicros - 11_000);
  const leaders = () => session.getState().frame.metrics.get('leader')?.value;
  expect(leaders()).toBeGreaterThan(0);
  perform({ do: 'crash', target: 'leader' });
  seek(session.getState().viewMicros + 1_000);
  expect(leaders()).toBe(0);
  seek(session.getState().untilMicros);
  expect(leaders()).toBeGreaterThan(0);
  const { scenario } = session.getState();
  expect(readLink(writeLink(scenario, {}, catalogue), catalogue)).toMatchObject({ ok: true, value: { scenario } });
});
