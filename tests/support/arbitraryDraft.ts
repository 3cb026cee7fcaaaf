import * as fc from 'fast-check';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, Json } from '#engine/simulation/kernel/types.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { getDefaultParameters, getSliderMax } from '#engine/simulation/scenarios/parameters.ts';
import type { ParameterDescription, World } from '#engine/simulation/scenarios/types.ts';
import { arbitraryEntry, arbitraryValue } from './arbitraryScenario.ts';
import { arbitraryPlan, type ScenarioDraft } from './generatedScenario.ts';

/**
 * Any value of a parameter, biased towards busy runs: durations and rates are log-uniform, so that something happens
 * within a few simulated seconds.
 */
function arbitraryBusyValue(description: ParameterDescription): fc.Arbitrary<Json> {
  if (description.kind !== 'number' || description.unit === 'probability') return arbitraryValue(description);
  const { min, unit } = description;
  const max = getSliderMax(description);
  const isWhole = unit === 'count' || unit === 'ppm';
  const lowerBound = Math.max(min, unit === 'ms' ? 20 : 1);
  const logUniform = fc
    .double({ min: 0, max: 1, noNaN: true })
    .map((share) => lowerBound * (max / lowerBound) ** share)
    .map((value) => Math.min(max, Math.max(min, isWhole ? Math.round(value) : Math.round(value * 1000) / 1000)));
  return fc.oneof({ weight: 6, arbitrary: logUniform }, { weight: 1, arbitrary: fc.constant(min) });
}

/** Any command of a world, without a time. All command types are equally likely. */
function arbitraryCommand(world: World, untilMs: number): fc.Arbitrary<Command> {
  const settable = world.parameters.filter((parameter) => parameter.changes !== 'restart');
  // Adding and removing processes mid-run makes the hardest runs, so those parameters get extra weight.
  const counts = settable.filter(({ name }) => world.processes.some((part) => part.countParameter === name));
  const set = fc
    .oneof(
      { weight: 3, arbitrary: fc.constantFrom(...settable) },
      ...counts.map((count) => ({ weight: 1, arbitrary: fc.constant(count) })),
    )
    .chain((parameter) =>
      arbitraryBusyValue(parameter).map((value): Command => ({ do: 'set', parameter: parameter.name, value })),
    );
  // `arbitraryEntry` picks the command type first. Offering it only this world command keeps the filter cheap.
  const others = getCommands(world)
    .filter((verb) => verb.do !== 'set')
    .map((verb) =>
      arbitraryEntry({ ...world, parameters: settable, commands: [verb] }, untilMs).filter(
        (entry) => entry.do === verb.do && (entry.from === undefined || entry.from !== entry.to),
      ),
    );
  return fc.oneof(set, ...others.map((entry) => entry.map(({ atMs: _, ...command }) => command as Command)));
}

/**
 * Scenario drafts for any world, generated from its descriptions: up to eight non-default parameters, and actions drawn
 * from all of its commands and the kernel's.
 */
export function arbitraryDraft(
  world: World,
  {
    untilMs,
    plansMost,
    lively = {},
  }: { untilMs: number; plansMost: number; lively?: { readonly [name: string]: Json } },
): fc.Arbitrary<ScenarioDraft> {
  const defaults = { ...getDefaultParameters(world), ...lively };
  const changes = fc.uniqueArray(
    fc
      .constantFrom(...world.parameters)
      .chain((parameter) => arbitraryBusyValue(parameter).map((value) => [parameter.name, value] as const)),
    { maxLength: 8, selector: ([name]) => name },
  );
  const untilMicros = msToMicros(untilMs);
  return fc.record({
    world: fc.constant(world.kernel),
    seed: fc.integer({ min: 0, max: 2 ** 32 - 1 }),
    parameters: changes.map((changed) => ({ ...defaults, ...Object.fromEntries(changed) })),
    plans: fc.array(arbitraryPlan(arbitraryCommand(world, untilMs), untilMicros), {
      maxLength: plansMost,
      size: 'max',
    }),
    untilMicros: fc.constant(untilMicros),
  });
}
