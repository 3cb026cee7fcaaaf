import type {
  Address,
  CommandOf,
  EntryKind,
  EntryOf,
  ParamName,
  ProcessKind,
  WorldTypes,
  WorldView,
} from '../kernel/types.ts';
import type { ScenarioOf } from './types.ts';

/** A setting that people can choose. A switch that is off is switched on; the other kinds say what else there is. */
export type Choice<W extends WorldTypes = WorldTypes> = {
  [Name in ParamName<W>]: ChoiceOf<Name, W['params'][Name], ParamName<W>>;
}[ParamName<W>];

type ChoiceOf<Name, Value, AnyName> = {
  readonly setting: Name;
  /** Other values, the smallest change first. Where a number has a `reach`, too, they are for the case that it is off (0). */
  readonly values?: readonly Value[];
  /** A number goes up to this many times as much, in steps of 1, 2 and 5; down where this is less than 1. */
  readonly reach?: number;
  /** A count becomes this many times as much, rounded up. */
  readonly times?: readonly number[];
  /** The value that means no limit, where no number is large enough. */
  readonly unlimited?: number;
  /** People change these with it, in the same proportion. */
  readonly together?: readonly AnyName[];
  /** What people would do, where the setting's own name doesn't say it. */
  words?(value: Value): string;
  /** What it costs, where most runs don't show it. */
  readonly price?: string;
};

/** What people can do in a world to save a run. Nobody can choose the load, the failures, the work or the network. */
export type Hindsight<W extends WorldTypes = WorldTypes> = {
  readonly choices: readonly Choice<W>[];
  /** Rules of the protocol. Where one is off and would have saved the run, nothing else counts. */
  readonly rules?: readonly ParamName<W>[];
  /** The entries that count as useful work: their kind, and what their data say. */
  readonly usefulWork: {
    [Kind in EntryKind<W>]: { readonly kind: Kind; readonly data: Partial<EntryOf<W, Kind>['data']> };
  }[EntryKind<W>];
  /** Whether work is left, at the end of a run that should have done all of it: then it is only put off. */
  isUnfinished?(scenario: ScenarioOf<W>, work: number): boolean;
  /** The kinds of process that can be shut down where there are several: the others go on. */
  readonly replaceable: readonly ProcessKind<W>[];
  /** Whether somebody does its work although a link to others is broken: nobody shuts that one down. */
  isOfUse?(address: Address, view: WorldView<W>): boolean;
  /** The world's own commands that end a fault. */
  readonly repairs?: readonly { readonly words: string; readonly command: CommandOf<W> }[];
  /** The figures that say what a change costs. */
  readonly prices: readonly string[];
  /** The figures that count how many times a promise is broken, by its id. The others are broken or not. */
  readonly breakCounts: { readonly [promise: string]: string };
  /** The kinds of process of which people ask where they are weak. */
  readonly exposed: readonly ProcessKind<W>[];
  /** How long the others wait for a silent process before they act. */
  waitMs(parameters: W['params']): number;
};
