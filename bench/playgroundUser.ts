import type { Command, WorldView } from '#engine/simulation/kernel/types.ts';
import { type FixRow, getSettingCommands, readOption } from '#engine/simulation/scenarios/fixRows.ts';
import type { PlaygroundSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';

/** The commands of one click or drag, at the moment in view. */
export type Gesture = (view: WorldView) => readonly Command[];

/** Each slider at its end, and back where it was. */
export const listSliderFaults = (
  playground: Playground,
  initial: WorldView,
): readonly (readonly [begin: Gesture, end: Gesture])[] =>
  playground.sliders
    .filter(({ isCapacity }) => !isCapacity)
    .map((slider) => {
      const { value, max } = slider.read(initial)!;
      return [drag(slider, max), drag(slider, value)];
    });

/**
 * A user's minute in a playground. Each slider goes halfway to its end and back, each switch on and off, and a process is
 * killed and restarted. Every minute is the same, so that its costs can be compared.
 */
export function createRoutine(playground: Playground, world: World, initial: WorldView): readonly Gesture[] {
  const mainKind = world.processes.find(({ isMain }) => isMain)!.kind;
  const target = initial.addresses().find((address) => initial.process(address)!.kind === mainKind)!;
  const faults: readonly (readonly [begin: Gesture, end: Gesture])[] = [
    ...playground.sliders.map((slider) => {
      const { value, max, step } = slider.read(initial)!;
      const halfway = value + step * Math.ceil((max - value) / step / 2);
      return [drag(slider, Number(halfway.toFixed(3))), drag(slider, value)] as const;
    }),
    [() => [{ do: 'crash', target }], () => [{ do: 'restart', target }]],
  ];
  return faults.flatMap(([begin, end], index) => {
    const fix = playground.fixes[index];
    if (fix === undefined) return [begin, end];
    const opening = readOption(fix, initial.parameters) ?? fix.options[0]!;
    return [
      begin,
      chooseOther(fix),
      end,
      ({ parameters }) => getSettingCommands({ row: fix, option: opening }, parameters),
    ];
  });
}

/** Changes a row to its last option that isn't chosen. */
export const chooseOther =
  (row: FixRow): Gesture =>
  ({ parameters }) => {
    const option = row.options.findLast((other) => !other.isUnlisted && other !== readOption(row, parameters))!;
    return getSettingCommands({ row, option }, parameters);
  };

const drag =
  (slider: PlaygroundSlider, value: number): Gesture =>
  (view) =>
    slider.commands(value, view);
