import * as fc from 'fast-check';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { getSliderMax } from '#engine/simulation/scenarios/parameters.ts';
import type {
  FieldDescription,
  ParameterDescription,
  ProcessDescription,
  World,
} from '#engine/simulation/scenarios/types.ts';

/** A scenario as read from a file, before validation. */
export type ScenarioInput = { readonly [key: string]: Json };

const number = (min: number, max: number): fc.Arbitrary<number> =>
  fc.oneof(
    fc.double({ min, max, noNaN: true }).map((value) => (value === 0 ? 0 : value)),
    fc.constantFrom(min, max).map((value) => (value === 0 ? 0 : value)),
  );

/** A time in milliseconds, with up to three decimals, as in scenarios. */
const arbitraryTimeMs = (untilMs: number): fc.Arbitrary<number> =>
  fc.oneof(
    fc.integer({ min: 0, max: untilMs }),
    fc.integer({ min: 0, max: untilMs * 1000 }).map((micros) => micros / 1000),
  );

/** Any valid value of a parameter. Counts stay small, so that the processes fit on the stage. */
export function arbitraryValue(description: ParameterDescription): fc.Arbitrary<Json> {
  switch (description.kind) {
    case 'number': {
      const { unit, min } = description;
      const max = getSliderMax(description);
      if (unit === 'count' || unit === 'ppm') return fc.integer({ min, max: Math.min(max, min + 20) });
      // A duration is zero or at least a millisecond, and a rate is zero or at least a millionth.
      const minPositive = unit === 'ms' ? 1 : unit === 'perSecond' ? 0.000_001 : 0;
      return number(min, max).map((value) => (value > 0 && value < minPositive ? minPositive : value));
    }
    case 'boolean':
      return fc.boolean();
    case 'choice':
      return fc.constantFrom(...description.choices.map((choice) => choice.value));
    case 'numbers':
      return fc.array(number(description.min, description.max), { maxLength: Math.min(4, description.most) });
  }
}

function arbitraryTarget(world: World): fc.Arbitrary<string> {
  const address = (part: ProcessDescription): fc.Arbitrary<string> =>
    part.countParameter === undefined
      ? fc.constant(part.kind)
      : fc.integer({ min: 1, max: 3 }).map((number) => `${part.kind}-${number}`);
  const counted = world.processes.filter((part) => part.countParameter !== undefined);
  const roles = [
    ...world.roles.map((role) => role.name.replace(/<[a-z]+>/, '7')),
    ...counted.map((part) => `any-${part.kind}`),
  ];
  return fc.oneof(...world.processes.map(address), fc.constantFrom(...roles));
}

function arbitrarySides(world: World): fc.Arbitrary<Json> {
  return fc
    .tuple(fc.uniqueArray(arbitraryTarget(world), { minLength: 2, maxLength: 5 }), fc.boolean(), fc.nat())
    .map(([targets, withRest, cut]) => {
      const at = 1 + (cut % (targets.length - 1));
      return withRest ? [targets, ['rest']] : [targets.slice(0, at), targets.slice(at)];
    });
}

function arbitraryField(world: World, field: FieldDescription): fc.Arbitrary<Json> {
  switch (field.kind) {
    case 'address':
    case 'target':
      return arbitraryTarget(world);
    case 'number':
      return number(field.min ?? 0, field.max ?? 1000);
    case 'count':
      return fc.integer({ min: field.min ?? 0, max: Math.min(field.max ?? 1000, Number.MAX_SAFE_INTEGER) });
    case 'boolean':
      return fc.boolean();
    case 'text':
      return fc.stringMatching(/^[a-z][a-z ,:;=@&#%é]{0,11}$/);
    case 'sides':
      return arbitrarySides(world);
    case 'item':
      return fc.integer({ min: 1, max: 99 });
    case 'parameterName':
    case 'value':
      throw new Error('set is made as a whole');
  }
}

const optionally = (values: fc.Arbitrary<Json>, isOptional: boolean): fc.Arbitrary<Json | undefined> =>
  isOptional ? fc.option(values, { nil: undefined }) : values;

/** Any valid script entry of the world, covering every command, field and parameter. */
export function arbitraryEntry(world: World, untilMs: number): fc.Arbitrary<ScenarioInput> {
  const commands = getCommands(world).map((command): fc.Arbitrary<ScenarioInput> => {
    if (command.do === 'set') {
      return fc.oneof(
        ...world.parameters.map((parameter) =>
          fc.tuple(arbitraryValue(parameter), arbitraryTimeMs(untilMs)).map(([value, atMs]) => ({
            atMs: parameter.changes === 'restart' ? 0 : atMs,
            do: 'set',
            parameter: parameter.name,
            value,
          })),
        ),
      );
    }
    const pool = world.processes.filter(({ kind }) => kind === world.kernel.pool?.kind);
    const roles = world.roles.filter(({ name }) => !name.startsWith('any-'));
    const arbitraryFields = (targeted: typeof world) =>
      fc.record(
        Object.fromEntries(
          command.fields.map((field) => [
            field.name,
            optionally(arbitraryField(targeted, field), field.optional === true),
          ]),
        ),
      );
    // Only the pool's processes have planned stops and process crashes.
    const inPool = () => arbitraryFields({ ...world, processes: pool, roles });
    const fields =
      command.do === 'terminate'
        ? inPool()
        : arbitraryFields(world).chain((values) => (values.processOnly ? inPool() : fc.constant(values)));
    return fc
      .tuple(fields, arbitraryTimeMs(untilMs))
      .map(([values, atMs]) => ({ atMs, do: command.do, ...withoutUndefined(values) }))
      .map(repairEntry);
  });
  return fc.oneof(...commands);
}

/** Repairs an entry whose independently generated fields contradict each other. */
function repairEntry(entry: ScenarioInput): ScenarioInput {
  if (entry.do === 'skew' && entry.offsetMs === undefined && entry.ratePpm === undefined)
    return { ...entry, offsetMs: 5 };
  if (entry.do === 'redrive' && entry.item !== undefined) {
    const { ratePerSecond: _, ...rest } = entry;
    return rest;
  }
  if (entry.do === 'drop' || entry.do === 'delay') {
    const { kind, from, to, ...rest } = entry;
    if (entry.message !== undefined) return rest as ScenarioInput;
    return kind === undefined && from === undefined && to === undefined ? { ...entry, message: 7 } : entry;
  }
  if ((entry.do === 'cut' || entry.do === 'slowLink' || entry.do === 'mend') && entry.from === entry.to) {
    return {
      ...entry,
      do: 'heal',
      from: undefined,
      to: undefined,
      byMs: undefined,
      bothWays: undefined,
    } as unknown as ScenarioInput;
  }
  return entry;
}

function withoutUndefined(values: { readonly [key: string]: Json | undefined }): ScenarioInput {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as ScenarioInput;
}

/** Any valid scenario of a world, in file format. */
export function arbitraryScenario(
  world: World,
  { untilMs = 5_000, entriesMost = 8 }: { readonly untilMs?: number; readonly entriesMost?: number } = {},
): fc.Arbitrary<ScenarioInput> {
  const parameters = fc.record(
    Object.fromEntries(world.parameters.map((parameter) => [parameter.name, arbitraryValue(parameter)])),
    { requiredKeys: [] },
  );
  return fc
    .record({
      title: fc.string({ unit: 'grapheme', minLength: 1, maxLength: 30 }).map((title) => title.replace(/\p{C}/gu, '?')),
      seed: fc.integer({ min: 0, max: 0xffffffff }),
      speed: number(0.01, 100),
      parameters,
      script: fc.array(arbitraryEntry(world, untilMs), { maxLength: entriesMost }),
    })
    .map(({ script, ...rest }) => ({
      format: 1,
      world: world.id,
      untilMs,
      ...rest,
      script: script.toSorted((a, b) => (a.atMs as number) - (b.atMs as number)).map(withoutUndefined),
    })) as fc.Arbitrary<ScenarioInput>;
}
