import { getFirstSentence } from '#common/utils/text.ts';
import type { Command, Json, Parameters, ParamName, WorldTypes } from '../kernel/types.ts';
import type { World } from './types.ts';

/** One choice in a `FixRow`, such as “Backoff” in “Retries”. */
export type FixOption<W extends WorldTypes = WorldTypes, Name extends string = ParamName<W>> = {
  readonly id: string;
  readonly label: string;
  /** The parameters that the option sets, in this order. */
  readonly values: { readonly [Parameter in Name]?: Json };
  /** Set first when another option replaces this one, so that its work in progress can finish. */
  readonly onLeave?: { readonly [Parameter in Name]?: Json };
  /** The ids of the outcomes (the meters' figures) that it should improve. Only an option with these counts as a fix. */
  readonly improves?: readonly string[];
  /** The ids of the outcomes that it is known to make worse. */
  readonly worsens?: readonly string[];
  /** What it addresses, and what it can't. Shown until it has a clear effect. An option with `improves` must have one. */
  readonly purpose?: string;
  /** Its name at the start of a sentence, if the label won't do: "Immediate retries". */
  readonly subject?: string;
  /** Its name takes a plural verb. */
  readonly isPlural?: true;
  /** How well it protects, compared with the row's other options. The default is 1 for a fix, and otherwise 0. */
  readonly strength?: number;
  /** A cost that no figure can show. */
  readonly caveat?: string;
  /** Replaces the catalogue's cost in an offer, for a value that can be a step up or a step down. */
  readonly tradeOff?: string;
  /** It can improve a figure just by delaying failures, so its gain counts only if more work gets done too. */
  readonly mayOnlyDelayHarm?: true;
  /** The fixes or procedures of the world's catalogue that it is a form of. An option with `improves` must have one. */
  readonly fixIds?: readonly string[];
  /** The option isn't offered. It only gives a name to values that released links have. */
  readonly isUnlisted?: true;
  /** Whether the option does what its label says under these settings. If not, it isn't offered. */
  appliesTo?(parameters: W['params']): boolean;
};

/** One control in a playground's *Fix it* list: a switch, or a choice of options. */
export type FixRow<W extends WorldTypes = WorldTypes, Name extends string = ParamName<W>> = {
  readonly id: string;
  readonly label: string;
  /** The problem that the row addresses, worded to follow "for": "duplicates". */
  readonly against: string;
  /** A long list has its rows under headings. */
  readonly group?: string;
  /** A switch's value in a few words, which the panel shows in place of `against`. */
  readonly detail?: string;
  /** What a choice decides, in one sentence. Without it, the row is explained by its first fix's `purpose`. */
  readonly about?: string;
  readonly options: readonly FixOption<W, Name>[];
  /**
   * A parameter that all options depend on, as retries depend on `maxAttempts`. While it is `off`, the row shows its
   * first option. Choosing another option sets it to `on`.
   */
  readonly enabledBy?: { readonly parameter: Name; readonly off: Json; readonly on: Json };
  /** Whether the row is offered under these settings. */
  appliesTo?(parameters: W['params']): boolean;
};

/** A row with one of its options selected. */
export type FixSetting = { readonly row: FixRow; readonly option: FixOption };

type SwitchDescription<W extends WorldTypes> = Omit<FixRow<W>, 'options' | 'enabledBy' | 'about'> &
  Required<Pick<FixOption, 'improves' | 'purpose' | 'fixIds'>> &
  Pick<FixOption, 'worsens' | 'caveat' | 'subject' | 'isPlural'> & {
    /** In the order in which they are switched on. They are switched off in reverse. */
    readonly values: { readonly [Parameter in ParamName<W>]?: readonly [off: Json, on: Json] };
  };

/** A row with the options `off` and `on`. */
export function fixSwitch<W extends WorldTypes>(description: SwitchDescription<W>): FixRow<W> {
  const { id, label, against, group, detail, appliesTo, values, ...fix } = description;
  const pairs = Object.entries(values) as [string, readonly Json[]][];
  const options: readonly FixOption[] = [
    { id: 'off', label: 'Off', values: Object.fromEntries(pairs.toReversed().map(([name, [off]]) => [name, off])) },
    { id: 'on', label: 'On', values: Object.fromEntries(pairs.map(([name, [, on]]) => [name, on])), ...fix },
  ];
  return { id, label, against, options, ...(group && { group, detail }), ...(appliesTo && { appliesTo }) } as FixRow<W>;
}

/** The sentence that says what a row's control is. */
export const describeRow = ({ about, options }: FixRow): string =>
  about ?? getFirstSentence(options.find(({ purpose }) => purpose)!.purpose!);

export const getStrength = ({ strength, improves }: FixOption): number => strength ?? (improves ? 1 : 0);

export const isSwitch = ({ options }: FixRow): boolean =>
  options[1]?.id === 'on' && options.slice(2).every(({ isUnlisted }) => isUnlisted);

/** "Health checks", or "Retries: Backoff". */
export const getSettingName = ({ row, option }: FixSetting): string =>
  isSwitch(row) && !option.isUnlisted ? row.label : `${row.label}: ${option.label}`;

/** A past-tense phrase to append to the actor's name: "switched on “Health checks”". */
export const describeChoice = ({ row, option }: FixSetting): string =>
  isSwitch(row) ? `switched ${option.id} “${row.label}”` : `set “${row.label}” to “${option.label}”`;

export const getRowParameters = ({ options, enabledBy }: FixRow): readonly string[] => [
  ...new Set([
    ...options.flatMap(({ values, onLeave }) => Object.keys({ ...values, ...onLeave })),
    ...(enabledBy ? [enabledBy.parameter] : []),
  ]),
];

/** Cached, because every user action checks each entry of the script against each row. */
const parametersByRow = new WeakMap<FixRow, readonly string[]>();

/** Whether the command sets one of the row's parameters. */
export function setsRow(command: Command, row: FixRow): boolean {
  if (!parametersByRow.has(row)) parametersByRow.set(row, getRowParameters(row));
  return command.do === 'set' && parametersByRow.get(row)!.includes(String(command.parameter));
}

const isRowDisabled = ({ enabledBy }: FixRow, parameters: Parameters): boolean =>
  enabledBy !== undefined && parameters[enabledBy.parameter] === enabledBy.off;

/** The selected option. Undefined if the settings match no option, which the page calls “Custom”. */
export function readOption(row: FixRow, parameters: Parameters): FixOption | undefined {
  if (isRowDisabled(row, parameters)) return row.options[0];
  return row.options.find(({ values }) => Object.entries(values).every(([name, value]) => parameters[name] === value));
}

/** The options of a row that a user is offered, with the current one. None if the row does nothing in this run. */
export function listOptions(row: FixRow, world: World, parameters: Parameters): readonly FixOption[] {
  const isUsed = getRowParameters(row).some((name) => world.isParameterUsed?.(name, parameters) ?? true);
  if (!isUsed || row.appliesTo?.(parameters) === false) return [];
  const current = readOption(row, parameters);
  return row.options.filter(
    (option) => option === current || (!option.isUnlisted && option.appliesTo?.(parameters) !== false),
  );
}

/** The options that a user can change to. */
export const listOtherSettings = (
  rows: readonly FixRow[],
  world: World,
  parameters: Parameters,
): readonly FixSetting[] =>
  rows
    .flatMap((row) => listOptions(row, world, parameters).map((option) => ({ row, option })))
    .filter(({ row, option }) => option !== readOption(row, parameters));

export function getSettingCommands({ row, option }: FixSetting, parameters: Parameters): readonly Command[] {
  const enablesRow = isRowDisabled(row, parameters) && option !== row.options[0];
  const values = {
    ...readOption(row, parameters)?.onLeave,
    ...option.values,
    ...(enablesRow && { [row.enabledBy!.parameter]: row.enabledBy!.on }),
  };
  return Object.entries(values).map(([parameter, value]) => ({ do: 'set', parameter, value: value! }));
}
