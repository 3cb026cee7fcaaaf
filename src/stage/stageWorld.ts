import type { Address, MessageOf, Micros, TraceEntry, WorldTypes, WorldView } from '../kernel/types.ts';
import type { Box } from './parts/box.ts';
import type { Pen } from './pen.ts';
import type { Face } from './picture.ts';

/*
 * How a world describes itself to the stage. The engine knows bands, groups and figures, and no world.
 * A figure knows no process either: the world says in `looksOf` what of a process is to be seen. So a server and a
 * coordinator are one disc, and a picture is drawn anew only where its looks changed.
 */

/** From the least that it needs to the most that it can use, in units. */
export type Span = readonly [least: number, most: number];

export type FigureSize = { readonly name: string; readonly width: Span; readonly height: Span };

/** Where someone stands. */
export type Place = {
  readonly address: Address;
  /** All of it, words included. */
  readonly box: Box;
  /** The shape itself: ways lead to its edge. */
  readonly body: Box;
  readonly isRound: boolean;
  readonly size: string;
  /** Where its words stand, if the engine placed them. */
  readonly words?: WordsPlace;
};

export type WordsPlace = { readonly box: Box; readonly anchor: 'start' | 'middle' | 'end' };

export type Figure<Looks> = {
  /** Richest first: the first one that fits is taken. */
  readonly sizes: readonly FigureSize[];
  readonly isRound?: boolean;
  /** It shows what has been written down, which can be read later. */
  readonly isRecord?: boolean;
  /** It is long: on an upright stage, those of one group stand one below the other. */
  readonly isLong?: boolean;
  /** The shape within its box; absent: the whole box. Ways run along `axis`. */
  bodyIn?(box: Box, size: string, unit: number, axis: 'x' | 'y'): Box;
  /** What of its box it takes up, where that depends on its looks; absent: all of it. */
  takes?(looks: Looks, box: Box, unit: number): Box;
  /** Looks hold instants, never shares of a time: the same looks are the same picture. */
  draw(looks: Looks, place: Place, pen: Pen): void;
};

/** What the stage is told of a run. */
export type StageMoment<W extends WorldTypes = WorldTypes> = {
  readonly view: WorldView<W>;
  /** What a promise or a measure has folded so far, by its id: for what the processes themselves no longer know. */
  readonly fold: <State>(id: string) => State;
  /** It is seen beside another run, where nobody steers by hand. */
  readonly isCompared?: boolean | undefined;
};

/**
 * `cells`: each member has its own place, across the flow. `ring`: each talks to each. `one`: one place for all of
 * them, as for a picture of what they have in common.
 */
export type Group<W extends WorldTypes = WorldTypes> = {
  readonly members: readonly Address[];
  readonly as: 'one' | 'cells' | 'ring';
  // biome-ignore lint/suspicious/noExplicitAny: `group` ties the looks to the figure.
  readonly figure: Figure<any>;
  looksOf(address: Address, moment: StageMoment<W>): unknown;
  /** Those from outside who talk to all of a ring: they stand beside it, each on its own side of a partition. */
  readonly guests?: Group<W>;
  /** Set by the engine while a partition stands: the members from this one on are cut off from the others. */
  readonly cutFrom?: number;
};

export function group<Looks, W extends WorldTypes = WorldTypes>(
  figure: Figure<Looks>,
  members: readonly Address[],
  looksOf: (address: Address, moment: StageMoment<W>) => Looks,
  as: Group['as'] = members.length === 1 ? 'one' : 'cells',
): Group<W> {
  return { figure, members, looksOf, as };
}

/** A column of a wide stage, a row of an upright one. */
export type Band<W extends WorldTypes = WorldTypes> = {
  readonly groups: readonly Group<W>[];
  /** Left out where there is no room for all: the highest number goes first. */
  readonly goes?: number;
  /** On an upright stage it shares the row of the band after it. */
  readonly joinsNext?: boolean;
};

/** For those who listen, and for the table. */
export type Spoken = {
  /** "Server 2". */
  readonly name: string;
  /** "leads, term 2". */
  readonly state: string;
  /** Its role and term: when it changes, the node pulses once. */
  readonly role?: string;
  /** "job 7"; empty where it holds nothing. */
  readonly holds: string;
  /** The job that it works on. */
  readonly jobId?: number;
};

/** A job that somebody has let fall. */
export type Fall = { readonly jobId: number; readonly from: Address; readonly atMicros: Micros };

/** How long a lost card falls. */
export const FALL_MICROS: Micros = 600_000;

/** Those of a kind on one side of a partition, and whether they can do their work there. */
export type Side = {
  /** How many there are in all, how many of them stand here, and how many of those are up. */
  readonly all: number;
  readonly here: number;
  readonly up: number;
  readonly isAble: boolean;
};

export type SideWords = Side & {
  /** "2 of 5: can’t decide"; the wording that says most first. */
  readonly words: readonly string[];
};

export type StageWorld<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /**
   * It may depend on who is there, on parameters and on the direction of the flow, never on what they do: nothing appears
   * late, and nobody moves.
   */
  bands(moment: StageMoment<W>, axis: 'x' | 'y'): readonly Band<W>[];
  /** Below all bands, along the whole flow. */
  ground?(moment: StageMoment<W>): Group<W> | undefined;
  /** Who talks to whom at rest; within a ring everybody does. */
  links(moment: StageMoment<W>): readonly (readonly [Address, Address])[];
  /** Who else talks to whom, though no line is drawn: these links can be cut, too. */
  alsoTalk?(view: WorldView<W>): readonly (readonly [Address, Address])[];
  /** Who waits for whom to go: the one who watches first. */
  watches?(moment: StageMoment<W>): readonly (readonly [Address, Address])[];
  faceOf(message: MessageOf<W>, from: Address, view: WorldView<W>): Face | undefined;
  /** Whether the jobs are those of a real queue, of which nobody has a photo. */
  hasPlainJobs?(view: WorldView<W>): boolean;
  /** What a message says, in a few words; without it, its kind is named. */
  read?(message: MessageOf<W>): string;
  /** What a node is called, and what it does. */
  spoken(address: Address, moment: StageMoment<W>): Spoken;
  /** What a side of a partition can do. */
  sideWords?(members: readonly Address[], moment: StageMoment<W>): SideWords;
  /** Jobs that fall to the ground now; their cards have places in the ground's figure already. */
  falls?(moment: StageMoment<W>): readonly Fall[];
  /** Where the followed job has been, oldest first, from the entries about it. */
  visitedBy?(entries: readonly TraceEntry<W>[]): readonly Address[];
  /** How long what was lost is seen. */
  readonly lostMicros: Micros;
};
