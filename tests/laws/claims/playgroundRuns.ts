import * as fc from 'fast-check';
import type { Command, WorldView } from '#engine/simulation/kernel/types.ts';
import { getSettingCommands, listOtherSettings } from '#engine/simulation/scenarios/fixRows.ts';
import { readSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getPlayground, getPlaygroundPreset } from '../../support/playground/driver.ts';

/** A gesture after some viewing time. The numbers, from 0 to 1, choose among the gestures that are possible by then. */
export type PlaygroundStep = { readonly afterMs: number; readonly kind: number; readonly choice: number };

const share = fc.integer({ min: 0, max: 999 }).map((thousandths) => thousandths / 1_000);

export const arbitraryPlaygroundSteps: fc.Arbitrary<readonly PlaygroundStep[]> = fc.array(
  fc.noBias(fc.record({ afterMs: fc.integer({ min: 50, max: 6_000 }), kind: share, choice: share })),
  { minLength: 10, maxLength: 25 },
);

/** The possible gestures, in a list for each kind. */
function listGestures(
  playground: Playground,
  world: World,
  view: WorldView,
): readonly (readonly (readonly Command[])[])[] {
  const processes = view.addresses().map((address) => view.process(address)!);
  const inside = processes.filter(({ kind }) => !playground.externalKinds.includes(kind));
  const running = inside.filter(({ status }) => status === 'up');
  const sliders = playground.sliders.flatMap((slider) => {
    const { min = 0, max = -1, step = 1 } = readSlider(slider, world, view) ?? {};
    const values = Array.from({ length: Math.floor((max - min) / step) + 1 }, (_, index) => min + index * step);
    return values.map((value) => slider.commands(Number(value.toFixed(3)), view));
  });
  return [
    sliders,
    listOtherSettings(playground.fixes, world, view.parameters).map((setting) =>
      getSettingCommands(setting, view.parameters),
    ),
    playground.buttons.map((button) => [button.command(view) ?? []].flat()),
    running.flatMap(({ address: target, slowFactor }) => [
      [{ do: 'crash', target }],
      [{ do: 'pause', target }],
      [{ do: 'slow', target, factor: slowFactor === 1 ? 4 : 1 }],
    ]),
    inside.flatMap(({ address: target, status }) =>
      status === 'up' ? [] : [[{ do: status === 'paused' ? 'resume' : 'restart', target }]],
    ),
    view.inFlight().map(({ from, to }) => [{ do: 'cut', from, to }]),
    view.rules().flatMap((rule) => (rule.kind === 'cut' ? [[{ do: 'mend', from: rule.from, to: rule.to }]] : [])),
  ];
}

const pick = <Item>(items: readonly Item[], choice: number): Item => items[Math.floor(choice * items.length)]!;

/** Returns a function that opens a set-up, and plays these steps in it. */
export function createPlaygroundPlayer(preset: string): (steps: readonly PlaygroundStep[]) => Session {
  const [playground, base] = [getPlayground(preset), getPlaygroundPreset(preset)];
  return (steps) => {
    // The clock stands still, so that no time budget runs out.
    const session = createSession({ world: getWorld(base.world)!, scenario: base, now: () => 0 });
    session.getState().play();
    for (const { afterMs, kind, choice } of steps) {
      session.getState().advance(afterMs);
      const { world, frame, performAll } = session.getState();
      const kinds = listGestures(playground, world, frame.view).filter((gestures) => gestures.length > 0);
      performAll(pick(pick(kinds, kind), choice));
    }
    return session;
  };
}
