import type { Json, Parameters } from '../../kernel/types.ts';
import type { Choice, Hindsight } from '../../scenarios/hindsight.ts';
import { checkParameter, getNumberParameter } from '../../scenarios/parameters.ts';
import type { ParameterDescription, World } from '../../scenarios/types.ts';
import type { SettingChange } from './change.ts';

/** What else a setting could have been. */
export type Alternatives = {
  readonly setting: string;
  readonly isRule: boolean;
  /** In each list the first change that saves the run counts; the lists compete with each other. */
  readonly lists: readonly (readonly SettingChange[])[];
};

const DIGITS = [1, 2, 5];
/** A step that changes less than this isn't worth a try. */
const STEP_LEAST = 1.2;

/** What ends the replay of a record: only then do other settings count. Empty where the run follows none. */
export const endOfReplay = (parameters: Parameters, world: World): Parameters =>
  Object.fromEntries(
    world.parameters.flatMap(({ name, ofRecord }) => (ofRecord && parameters[name] === true ? [[name, false]] : [])),
  );

/** What else the settings of a run could have been, one entry for each setting. */
export function alternativesOf(
  parameters: Parameters,
  world: World,
  { choices, rules = [] }: Hindsight,
): readonly Alternatives[] {
  const described = new Map(world.parameters.map((one) => [one.name, one]));
  const end = endOfReplay(parameters, world);
  const names = [...new Set(choices.map(({ setting }) => setting))];
  return names.map((setting) => ({
    setting,
    isRule: rules.includes(setting),
    lists: choices
      .filter((choice) => choice.setting === setting)
      .flatMap((choice) => listsOf(choice, parameters, described))
      .map((changes) => changes.map((change) => ({ ...change, set: { ...end, ...change.set } }))),
  }));
}

function listsOf(
  choice: Choice,
  parameters: Parameters,
  described: ReadonlyMap<string, ParameterDescription>,
): readonly (readonly SettingChange[])[] {
  const { setting, price } = choice;
  const description = described.get(setting)!;
  const changes = valuesOf(choice, parameters[setting]!, description)
    .filter((value) => value !== parameters[setting])
    .map((value): SettingChange => ({ kind: 'setting', set: withOthers(choice, value, parameters), price }))
    .filter(({ set }) => Object.entries(set).every(([name, value]) => checkParameter(described.get(name)!, value).ok));
  return description.kind === 'choice' ? changes.map((change) => [change]) : [changes];
}

function valuesOf(choice: Choice, present: Json, { kind }: ParameterDescription): readonly Json[] {
  const { values = [], reach, times = [], unlimited } = choice;
  if (kind === 'boolean') return [true];
  if (typeof present !== 'number') return values;
  if (reach === undefined) return [...values, ...times.map((factor) => Math.ceil(factor * present))];
  if (present === 0) return values;
  return [...stepsTo(present, reach), ...(unlimited === undefined ? [] : [unlimited])];
}

/** 1, 2, 5, 10 … between a number and what it can reach, the nearest first. */
function stepsTo(present: number, reach: number): readonly number[] {
  const [least, most] = reach > 1 ? [present * STEP_LEAST, present * reach] : [present * reach, present / STEP_LEAST];
  const steps: number[] = [];
  let power = 1;
  while (power > least) power /= 10;
  for (; power <= most; power *= 10) steps.push(...DIGITS.map((digit) => digit * power));
  const within = steps.filter((step) => step >= least && step <= most);
  return reach > 1 ? within : within.reverse();
}

/** What people change with it keeps its proportion. */
function withOthers({ setting, together = [] }: Choice, value: Json, parameters: Parameters): Parameters {
  if (typeof value !== 'number') return { [setting]: value };
  const factor = value / getNumberParameter(parameters, setting);
  const others = together.map((name) => [name, Math.round(factor * getNumberParameter(parameters, name))] as const);
  return { [setting]: value, ...Object.fromEntries(others) };
}
