import fc from 'fast-check';
import { startRun } from '../../src/analysis/run.ts';
import type { Command, Json, Micros, WorldView } from '../../src/simulation/kernel/types.ts';
import { getSideScenario, mergeScripts } from '../../src/simulation/scenarios/compare.ts';
import type { ParameterDescription, Scenario, ScenarioEntry, World } from '../../src/simulation/scenarios/types.ts';

/** What somebody does on the page: when, as a share of what is seen of the run, and numbers that choose whom and how much. */
export type Deed = { readonly verb: string; readonly at: number; readonly pick: number; readonly much: number };

const VERBS = ['crash', 'crash', 'restart', 'pause', 'resume', 'cutOff', 'cutOff', 'heal', 'cut', 'wipeDisk', 'press'];

/** Evenly spread: people don't prefer the first millisecond. */
const fractions = fc.noBias(fc.integer({ min: 0, max: 9_999 })).map((share) => share / 10_000);

/** A scenario that somebody opens, what is done to it, and when "why?" is asked. */
export type Story = {
  readonly scenario: Scenario;
  readonly deeds: readonly Deed[];
  /** The share of the run that is seen when it is asked. */
  readonly asked: number;
};

export const storiesOf = (presets: readonly Scenario[]): fc.Arbitrary<Story> =>
  fc.record({
    scenario: fc
      .tuple(fc.constantFrom(...presets), fc.integer({ min: 1, max: 1_000 }))
      .map(([preset, seed]) => ({ ...getSideScenario(preset, 'first'), compare: undefined, rule: undefined, seed })),
    deeds: fc.array(
      fc.record({ verb: fc.constantFrom(...VERBS, 'set', 'set'), at: fractions, pick: fractions, much: fractions }),
      { minLength: 1, maxLength: 6, size: 'max' },
    ),
    asked: fractions.map((share) => 0.2 + 0.8 * share),
  });

/** Plays it as somebody would: each deed is about what is there at that moment. What was done is then in the script. */
export function played({ scenario, deeds, asked }: Story, world: World): Scenario {
  const simulation = startRun(scenario, world);
  const begins = (scenario.opensAtMs ?? 0) * 1_000;
  let script: readonly ScenarioEntry[] = scenario.script;
  for (const deed of deeds.toSorted((one, other) => one.at - other.at)) {
    const wanted = Math.round(begins + deed.at * (asked * scenario.untilMs * 1_000 - begins));
    if (wanted > simulation.nowMicros) simulation.runUntil(wanted);
    const atMicros: Micros = Math.max(simulation.nowMicros, simulation.lastEventMicros) + 1;
    const command = commandOf(deed, world, simulation.view);
    if (command === undefined || atMicros > scenario.untilMs * 1_000) continue;
    simulation.schedule({ atMicros, command });
    simulation.runUntil(atMicros);
    script = mergeScripts(script, [{ atMs: atMicros / 1_000, ...command }]);
  }
  return { ...scenario, script };
}

function commandOf({ verb, pick, much }: Deed, world: World, view: WorldView): Command | undefined {
  const oneOf = <T>(all: readonly T[]): T | undefined => all[Math.floor(pick * all.length)];
  const those = (status: string) => view.addresses().filter((one) => view.process(one)?.status === status);
  const about = (target: string | undefined, more: Partial<Command> = {}): Command | undefined =>
    target === undefined ? undefined : ({ do: verb, target, ...more } as Command);
  switch (verb) {
    case 'crash':
      return about(oneOf(those('up')));
    case 'pause':
      return about(oneOf(those('up')), much < 0.5 ? {} : { forMs: Math.round(10 ** (1 + 4 * much)) });
    case 'restart':
    case 'wipeDisk':
      return about(oneOf(those('crashed')));
    case 'resume':
      return about(oneOf(those('paused')));
    case 'cutOff': {
      const slider = world.actions.find((action) => action.kind === 'cutOff');
      if (slider?.kind !== 'cutOff') return undefined;
      const { most } = slider.range(view);
      return most === 0 ? undefined : { do: 'partition', sides: slider.sides(view, 1 + Math.floor(much * most)) };
    }
    case 'cut': {
      const [from, to] = [oneOf(those('up')), view.addresses()[Math.floor(much * view.addresses().length)]];
      return from === undefined || from === to ? undefined : { do: 'cut', from, to: to!, bothWays: much * 10 < 7 };
    }
    case 'heal':
      return view.rules().length === 0 ? undefined : { do: 'heal' };
    case 'press': {
      const presses = world.actions.flatMap((action) => (action.kind === 'press' ? [action] : []));
      return oneOf(presses)?.command(view);
    }
    default: {
      const changed = oneOf(world.parameters.filter(({ changes }) => changes !== 'restart'))!;
      return { do: 'set', parameter: changed.name, value: valueAt(changed, much) };
    }
  }
}

/** Where a slider is let go: large spans are crossed in orders of magnitude. */
function valueAt(parameter: ParameterDescription, much: number): Json {
  switch (parameter.kind) {
    case 'boolean':
      return much < 0.5;
    case 'choice':
      return parameter.choices[Math.floor(much * parameter.choices.length)]!.value;
    case 'numbers':
      return parameter.default;
    case 'number': {
      const { min, max, unit } = parameter;
      const [low, high] = [Math.max(min, unit === 'probability' ? 0 : 1), Math.min(max, unit === 'count' ? 12 : max)];
      const value = low === 0 || high <= low ? low + much * (high - low) : low * (high / low) ** much;
      return unit === 'probability' ? Math.round(value * 100) / 100 : Math.max(min, Math.round(value));
    }
  }
}
