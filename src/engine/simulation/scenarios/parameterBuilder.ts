import type { ParameterDescription } from './types.ts';

type Kind = ParameterDescription['kind'];

/** A parameter description before `group` adds its name and group. */
type Unnamed<K extends Kind> = K extends Kind
  ? Omit<Extract<ParameterDescription, { kind: K }>, 'name' | 'group'>
  : never;

/** Overrides of a builder's defaults. */
type Overrides<K extends Kind> = Partial<Omit<Unnamed<K>, 'kind'>>;

/** A change applies immediately if processes are notified of it, and otherwise at the value's next use. */
const commonFields = (label: string, sentence: string, overrides: Overrides<Kind> = {}) =>
  ({ label, sentence, changes: overrides.hearers ? 'now' : 'nextUse' }) as const;

const number =
  (unit: Pick<Unnamed<'number'>, 'unit' | 'min' | 'max' | 'step' | 'scale'>) =>
  (label: string, sentence: string, value: number, overrides?: Overrides<'number'>): Unnamed<'number'> => ({
    ...commonFields(label, sentence, overrides),
    kind: 'number',
    default: value,
    ...unit,
    ...overrides,
  });

export const ms = number({ unit: 'ms', min: 0, max: 60_000, step: 1, scale: 'log' });
export const perSecond = number({ unit: 'perSecond', min: 0, max: 200, step: 0.1, scale: 'log' });
export const count = number({ unit: 'count', min: 0, max: 100, step: 1 });
export const factor = number({ unit: 'factor', min: 1, max: 10, step: 0.1 });
export const probability = number({ unit: 'probability', min: 0, max: 1, step: 0.01 });

const boolean =
  (value: boolean) =>
  (label: string, sentence: string, overrides?: Overrides<'boolean'>): Unnamed<'boolean'> => ({
    ...commonFields(label, sentence, overrides),
    kind: 'boolean',
    default: value,
    ...overrides,
  });

/** Boolean parameters that default to true and false. */
export const on = boolean(true);
export const off = boolean(false);

type Choices<Value extends string> = Readonly<Record<Value, readonly [label: string, sentence: string]>>;

const typedEntries = Object.entries as <K extends string, V>(record: Readonly<Record<K, V>>) => [K, V][];

/** One of several values, each with a label and a sentence. The first is the default if no other is given. */
export function choice<Value extends string>(
  label: string,
  sentence: string,
  choices: Choices<Value>,
  overrides?: Overrides<'choice'> & { readonly default?: NoInfer<Value> },
): Unnamed<'choice'> & { readonly default: Value } {
  const described = typedEntries(choices).map(([value, [label, sentence]]) => ({ value, label, sentence }));
  return {
    ...commonFields(label, sentence, overrides),
    kind: 'choice',
    choices: described,
    default: described[0]!.value,
    ...overrides,
  };
}

/** Builds choices from a list, such as the retry strategies, preserving the type of the ids. */
export const toChoices = <Id extends string>(list: readonly { id: Id; label: string; sentence: string }[]) =>
  Object.fromEntries(list.map(({ id, label, sentence }) => [id, [label, sentence] as const])) as Choices<Id>;

/** A bounded list of numbers within a range. */
export const numbers = (
  label: string,
  sentence: string,
  fields: Pick<Unnamed<'numbers'>, 'min' | 'max' | 'most' | 'noun' | 'verb' | 'role' | 'phrase'>,
): Unnamed<'numbers'> => ({ ...commonFields(label, sentence), kind: 'numbers', default: [], ...fields });

/** The description of one of the parameters in `T`, with the exact types of its name and its value. */
type Named<T> = { [Name in keyof T]: T[Name] & { readonly name: Name; readonly group: string } }[keyof T];

/** Names the parameters by their keys, and groups them under a title on the page. */
export const group = <T extends Record<string, Unnamed<Kind>>>(title: string, parameters: T) =>
  Object.keys(parameters).map((name) => ({ name, group: title, ...parameters[name] }) as Named<T>);

/** Infers the values' types from a list of descriptions: `{ workers: number; returnTo: 'back' | 'front'; … }`. */
export type ParamsOf<List extends readonly ParameterDescription[]> = {
  readonly [P in List[number] as P['name']]: P['default'];
};
