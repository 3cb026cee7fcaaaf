import * as fc from 'fast-check';
import type { Command, Json, Micros, WorldView } from '#engine/simulation/kernel/types.ts';
import { getSideScenario, mergeScripts } from '#engine/simulation/scenarios/compare.ts';
import { getSliderMax } from '#engine/simulation/scenarios/parameters.ts';
import type { ParameterDescription, Scenario, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';

/**
 * A random user action. `at` is its time, as a fraction of the viewed part of the run. `pick` selects the target, and
 * `magnitude` the size of the change. All three are in [0, 1).
 */
type RandomAction = {
  readonly verb: string;
  readonly at: number;
  readonly pick: number;
  readonly magnitude: number;
};

const VERBS = ['crash', 'crash', 'restart', 'pause', 'resume', 'cutOff', 'cutOff', 'heal', 'cut', 'wipeDisk', 'press'];

/** Uniform: fast-check's bias would favour the first millisecond. */
const fractions = fc.noBias(fc.integer({ min: 0, max: 9_999 })).map((share) => share / 10_000);

/** A scenario, the user's actions on it, and the time at which the user asks "Why?". */
export type UserInteraction = {
  readonly scenario: Scenario;
  readonly actions: readonly RandomAction[];
  /** The fraction of the run that has played when the question is asked. */
  readonly asked: number;
};

export const arbitraryUserInteraction = (presets: readonly Scenario[]): fc.Arbitrary<UserInteraction> =>
  fc.record({
    scenario: fc
      .tuple(fc.constantFrom(...presets), fc.integer({ min: 1, max: 1_000 }))
      .map(([preset, seed]) => ({ ...getSideScenario(preset, 'first'), compare: undefined, rule: undefined, seed })),
    actions: fc.array(
      fc.record({
        verb: fc.constantFrom(...VERBS, 'set', 'set'),
        at: fractions,
        pick: fractions,
        magnitude: fractions,
      }),
      { minLength: 1, maxLength: 6, size: 'max' },
    ),
    asked: fractions.map((share) => 0.2 + 0.8 * share),
  });

/**
 * Plays the actions, resolving each against the state at its time. Returns the scenario with them added to its script.
 */
export function playUserInteraction({ scenario, actions, asked }: UserInteraction, world: World): Scenario {
  const simulation = startRun(scenario, world);
  const startMicros = (scenario.opensAtMs ?? 0) * 1_000;
  let script: readonly ScenarioEntry[] = scenario.script;
  for (const action of actions.toSorted((one, other) => one.at - other.at)) {
    const targetMicros = Math.round(startMicros + action.at * (asked * scenario.untilMs * 1_000 - startMicros));
    if (targetMicros > simulation.nowMicros) simulation.runUntil(targetMicros);
    const atMicros: Micros = Math.max(simulation.nowMicros, simulation.lastEventMicros) + 1;
    const command = toCommand(action, world, simulation.view);
    if (command === undefined || atMicros > scenario.untilMs * 1_000) continue;
    simulation.schedule({ atMicros, command });
    simulation.runUntil(atMicros);
    script = mergeScripts(script, [{ atMs: atMicros / 1_000, ...command }]);
  }
  return { ...scenario, script };
}

function toCommand(
  { verb, pick, magnitude: position }: RandomAction,
  world: World,
  view: WorldView,
): Command | undefined {
  const pickFrom = <T>(all: readonly T[]): T | undefined => all[Math.floor(pick * all.length)];
  const withStatus = (status: string) => view.addresses().filter((one) => view.process(one)?.status === status);
  const commandFor = (target: string | undefined, more: Partial<Command> = {}): Command | undefined =>
    target === undefined ? undefined : ({ do: verb, target, ...more } as Command);
  switch (verb) {
    case 'crash':
      return commandFor(pickFrom(withStatus('up')));
    case 'pause':
      return commandFor(
        pickFrom(withStatus('up')),
        position < 0.5 ? {} : { forMs: Math.round(10 ** (1 + 4 * position)) },
      );
    case 'restart':
    case 'wipeDisk':
      return commandFor(pickFrom(withStatus('crashed')));
    case 'resume':
      return commandFor(pickFrom(withStatus('paused')));
    case 'cutOff': {
      const slider = world.actions.find((action) => action.kind === 'cutOff');
      if (slider?.kind !== 'cutOff') return undefined;
      const { most } = slider.range(view);
      return most === 0 ? undefined : { do: 'partition', sides: slider.sides(view, 1 + Math.floor(position * most)) };
    }
    case 'cut': {
      const [from, to] = [pickFrom(withStatus('up')), view.addresses()[Math.floor(position * view.addresses().length)]];
      return from === undefined || from === to ? undefined : { do: 'cut', from, to: to!, bothWays: position * 10 < 7 };
    }
    case 'heal':
      return view.rules().length === 0 ? undefined : { do: 'heal' };
    case 'press': {
      const presses = world.actions.flatMap((action) => (action.kind === 'press' ? [action] : []));
      return pickFrom(presses)?.command(view);
    }
    default: {
      const changed = pickFrom(world.parameters.filter(({ changes }) => changes !== 'restart'))!;
      return { do: 'set', parameter: changed.name, value: valueAt(changed, position) };
    }
  }
}

/** The value at slider position `position`, in [0, 1). Ranges that don't start at zero are logarithmic. */
function valueAt(parameter: ParameterDescription, position: number): Json {
  switch (parameter.kind) {
    case 'boolean':
      return position < 0.5;
    case 'choice':
      return parameter.choices[Math.floor(position * parameter.choices.length)]!.value;
    case 'numbers':
      return parameter.default;
    case 'number': {
      const { min, unit } = parameter;
      const max = getSliderMax(parameter);
      const [low, high] = [Math.max(min, unit === 'probability' ? 0 : 1), Math.min(max, unit === 'count' ? 12 : max)];
      const value = low === 0 || high <= low ? low + position * (high - low) : low * (high / low) ** position;
      return unit === 'probability' ? Math.round(value * 100) / 100 : Math.max(min, Math.round(value));
    }
  }
}
