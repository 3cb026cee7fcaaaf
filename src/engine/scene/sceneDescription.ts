import type { Address, MessageOf, Micros, TraceEntry, WorldTypes, WorldView } from '../simulation/kernel/types.ts';
import type { Scenario, Terms } from '../simulation/scenarios/types.ts';
import type { Painter } from './painter.ts';
import type { Box, Point } from './parts/box.ts';
import type { FaultAppearance, JobAppearance, LegendEntry, MessageAppearance, Notice } from './scene.ts';

/*
 * The interface through which a world describes its scene. The layout engine knows only bands, groups and shapes.
 * Shapes know nothing about processes either: the world maps each process to props in `getProps`. So servers and
 * coordinators share the disc shape, and a shape is redrawn only when its props change.
 */

/** A minimum and maximum length, in layout units. */
export type LengthRange = readonly [min: number, max: number];

export type ShapeSize = { readonly name: string; readonly width: LengthRange; readonly height: LengthRange };

/** A process's position in the layout. */
export type Placement = {
  readonly address: Address;
  /** The bounds including labels. */
  readonly box: Box;
  /** The bounds of the shape itself, where edges end. */
  readonly body: Box;
  readonly isRound: boolean;
  readonly size: string;
  /** The label's position, if the layout engine chose it. */
  readonly label?: LabelPlacement;
};

export type LabelPlacement = { readonly box: Box; readonly anchor: 'start' | 'middle' | 'end' };

export type Shape<Props> = {
  /** From most to least detailed; the first that fits is used. */
  readonly sizes: readonly ShapeSize[];
  readonly isRound?: boolean;
  /** A gauge may run along its border, so fault tags keep off it. */
  readonly hasBorderGauge?: boolean;
  /** It shows a stored record that can be read later, so overlays may cover it. */
  readonly isRecord?: boolean;
  /** It has a row for each member of its group, and marks those that have crashed. So it can stand in for their nodes. */
  readonly listsMembers?: boolean;
  /** A wide shape: in a vertical layout, a group's members are stacked. */
  readonly isLong?: boolean;
  /** The shape's bounds within its box; the whole box by default. Edges run along `axis`. */
  getBody?(box: Box, size: string, unit: number, axis: 'x' | 'y'): Box;
  /** The part of its box that it occupies, if that depends on its props; the whole box by default. */
  getOccupiedBox?(props: Props, box: Box, unit: number): Box;
  /** Where its text may appear, in or outside its box. The tags of other processes keep clear of it. */
  getNoteBox?(box: Box, size: string, unit: number): Box;
  /**
   * Props hold timestamps, never progress fractions, so equal props give an equal drawing. Style the outline with
   * `painter.outline`, so that it shows faults.
   */
  draw(props: Props, placement: Placement, painter: Painter): void;
};

/** The run's state at one instant, as a world's scene description sees it. */
export type SceneContext<W extends WorldTypes = WorldTypes> = {
  readonly view: WorldView<W>;
  /** The current fold state of an invariant or metric, by id. For history that the processes no longer hold. */
  readonly fold: <State>(id: string) => State;
  /** The run is shown next to another one, without manual controls. */
  readonly isCompared?: boolean | undefined;
  /** A playground has no end, so lists that only grow are paged. */
  readonly isPlayground?: boolean | undefined;
  /** The run's commands, past and future, so that a layout has room for what they bring about. */
  readonly script?: Scenario['script'] | undefined;
  /** The library scenario that the run is based on, so that a layout has room for its subject. */
  readonly preset?: Scenario['preset'] | undefined;
  /** The parameters before any command changed them. */
  readonly startParameters?: Scenario['parameters'] | undefined;
  /** The run's own words. The painter applies them, so only an abbreviation needs them. */
  readonly terms?: Terms | undefined;
  /** Whether the scenario's own text uses a technical term. A label names an advanced mechanism only if it does. */
  readonly isIntroduced?: ((term: string) => boolean) | undefined;
  /** The run's question awaits its answer, so no label may give it away. */
  readonly isBetOpen?: boolean | undefined;
  /** The reader has to find the cause of the trouble, so no label or colour may blame a process that runs. */
  readonly hidesCauses?: boolean | undefined;
  /** The hook for which a learner's rule decides in this run. */
  readonly ruleName?: string | undefined;
  /** The sentence on screen, such as the caption. */
  readonly sentence?: string | undefined;
  /** Whether the layout has room for a shape of an optional band. Undefined until the scene is laid out. */
  readonly isPlaced?: (shape: LayoutGroup['shape']) => boolean;
};

/** What decides whether a label may name an advanced mechanism. */
export type Audience = Pick<SceneContext, 'isPlayground' | 'isIntroduced' | 'ruleName' | 'isBetOpen' | 'isPlaced'>;

/**
 * `cells`: one placement per member, along the cross axis. `ring`: fully connected members. `one`: a single shape for
 * all members, such as the log grid.
 */
export type LayoutGroup<W extends WorldTypes = WorldTypes> = {
  readonly members: readonly Address[];
  readonly as: 'one' | 'cells' | 'ring';
  // biome-ignore lint/suspicious/noExplicitAny: `group` ties the props to the shape.
  readonly shape: Shape<any>;
  getProps(address: Address, context: SceneContext<W>): unknown;
  /** External clients of a ring. They are placed next to it, each on its own side of a partition. */
  readonly guests?: LayoutGroup<W>;
  /** The cells stand in a framed grid, and share one edge to each neighbour. */
  readonly isPool?: boolean;
  /** Set by the layout engine during a partition: members from this index on are cut off from the rest. */
  readonly cutOffIndex?: number;
};

export function group<Props, W extends WorldTypes = WorldTypes>(
  shape: Shape<Props>,
  members: readonly Address[],
  getProps: (address: Address, context: SceneContext<W>) => Props,
  as: LayoutGroup['as'] = members.length === 1 ? 'one' : 'cells',
): LayoutGroup<W> {
  return { shape, members, getProps, as };
}

/** A column in a horizontal layout, or a row in a vertical one. */
export type LayoutBand<W extends WorldTypes = WorldTypes> = {
  readonly groups: readonly LayoutGroup<W>[];
  /** Makes the band optional. When space runs out, the highest number is dropped first. */
  readonly dropOrder?: number;
  /** In a horizontal layout, it takes the spare width before the other bands. */
  readonly growsFirst?: boolean;
  /** In a vertical layout, share a row with the next band. */
  readonly sharesRowWithNext?: boolean;
};

/** A node's description for screen readers and the table view. */
export type NodeDescription = {
  /** "Server 2". */
  readonly name: string;
  /** "leads, term 2". */
  readonly state: string;
  /** Its role and term. The node pulses once when this changes. */
  readonly role?: string;
  /** "job 7", or empty if it holds nothing. */
  readonly holds: string;
  /** The job it is working on. */
  readonly jobId?: number;
};

/** A job that a process has lost. */
export type Fall = { readonly jobId: number; readonly from: Address; readonly atMicros: Micros };

/** The duration of a lost card's fall. */
export const FALL_MICROS: Micros = 600_000;

/** The processes of one kind on one side of a partition, and whether they can make progress. */
export type SideStatus = {
  /** Counts: in total, on this side, and running on this side. */
  readonly all: number;
  readonly here: number;
  readonly up: number;
  /** The processes on this side can make progress. */
  readonly canProgress: boolean;
};

export type SideLabel = SideStatus & {
  /** Label alternatives, longest first: "2 of 5: no quorum". */
  readonly words: readonly string[];
};

/** A cubic Bézier curve: start, two control points, end. */
export type Curve = readonly [Point, Point, Point, Point];

/** The path of messages between two nodes, in both directions. `via` tells several such paths apart. */
export type MessageRoute = {
  readonly from: Address;
  readonly to: Address;
  readonly via?: string;
  /** The picture is about this link: it is drawn darker, and a finger can hit it even if it is short. */
  readonly isMain?: boolean;
  readonly curves: readonly Curve[];
};

export type StrongLink = { readonly from: Address; readonly to: Address; readonly hue: number };

export type PlacedGroup<W extends WorldTypes = WorldTypes> = {
  readonly group: LayoutGroup<W>;
  readonly placements: readonly Placement[];
};

/** A layout that a world has made itself. */
export type Arrangement<W extends WorldTypes = WorldTypes> = {
  /** Back to front. */
  readonly groups: readonly PlacedGroup<W>[];
  /** Those of the world's links that are drawn as edges. */
  readonly links: readonly (readonly [Address, Address])[];
  /** Nodes without a route get the usual edge. */
  readonly routes: readonly MessageRoute[];
  /** The sides of a partition, if it draws them itself. The links between them are then drawn as cut. */
  readonly islands?: readonly { readonly members: readonly Address[]; readonly box: Box }[];
  /** The sides of a partition, if it has moved them apart. No links are drawn between them. */
  readonly partitionGroups?: Arrangement['islands'];
  /** There is no space for cards between the nodes, so that messages are drawn as dots. */
  readonly isTight: boolean;
  /** A card fits between the nodes, but not with a label on top. Such a message is drawn as its label. */
  readonly hasShortLinks?: boolean;
  /** It has had to leave out something that matters more than the legend. */
  readonly needsAllHeight?: boolean;
  /** Whether it has a laptop's text size or a phone's. By default, the width decides. */
  readonly hasFullText?: boolean;
  /** The direction in which work flows, if that doesn't follow the viewport's shape. */
  readonly axis?: 'x' | 'y';
  /** The shapes are too small for their contents. */
  readonly overflows: boolean;
};

/** What a layout draws. */
export type DrawnParts = Pick<Arrangement, 'groups' | 'links'> & {
  readonly placements: ReadonlyMap<Address, Placement>;
  readonly routes?: readonly MessageRoute[];
};

/** For a scene that bands can't express, such as one whose shapes contain or flow into one another. */
export type Arranger<W extends WorldTypes = WorldTypes> = {
  /** If it overflows, the bands replace it, instead of it being scaled down. */
  readonly isOptional?: boolean;
  arrange(context: SceneContext<W>, area: Box, unit: number): Arrangement<W>;
};

/**
 * A layout may depend on the processes, the parameters, `getScriptKey`, the preset and the space, but never on process state,
 * so that it is stable.
 */
type LayoutDescription<W extends WorldTypes> =
  | {
      bands(context: SceneContext<W>, axis: 'x' | 'y'): readonly LayoutBand<W>[];
      /** What replaces the bands in a run whose parameters call for another picture. */
      findArranger?(view: WorldView<W>, isCompared?: boolean, preset?: string): Arranger<W> | undefined;
      /** What replaces them on a phone, except in a comparison. */
      findPhoneArranger?(context: SceneContext<W>): Arranger<W> | undefined;
    }
  | Arranger<W>;

export type SceneDescription<W extends WorldTypes = WorldTypes> = LayoutDescription<W> & {
  readonly id: string;
  /** The picture has no legend and no notices, because the text beside it explains everything. */
  readonly isBare?: boolean;
  /** Changes the finished layout, to leave out what a tour hasn't introduced. */
  editLayout?<Layout extends DrawnParts>(layout: Layout): Layout;
  /** Changes what the page lays out and draws, to hide the causes of an incident. */
  editInputs?<Options>(view: WorldView<W>, options: Options): readonly [WorldView<W>, Options];
  /** The parameters that only inject a fault, with their values in a run without it. */
  readonly faultlessParameters?: Scenario['parameters'];
  /** The process that a scenario's thumbnail starts at, if the world can't be recognised without it. */
  readonly thumbnailSubject?: Address;
  /** No strip of the picture can stand alone, so a thumbnail shows all of it. */
  hasWholeThumbnail?(view: WorldView<W>): boolean;
  /** What sentences also call a process, besides its label in `processes` and its name in `describeNode`. */
  readonly aliases?: { readonly [address: Address]: readonly string[] };
  /** The footer: a group below all bands, such as the floor of lost jobs. */
  footer?(context: SceneContext<W>): LayoutGroup<W> | undefined;
  /** The edges that are always drawn. A ring's members are connected implicitly. */
  links(context: SceneContext<W>): readonly (readonly [Address, Address])[];
  /** Further links that are not drawn but can still be cut. */
  hiddenLinks?(view: WorldView<W>): readonly (readonly [Address, Address])[];
  /** Links that the arrangement draws only in some states. A change renews the layout, and must move no node. */
  getTransientLinks?(view: WorldView<W>, preset?: string): readonly (readonly [Address, Address])[];
  /** The links that hold its processes together. Cuts that split them are drawn as a partition; see `cutPartition.ts`. */
  getClusterLinks?(context: SceneContext<W>): readonly (readonly [Address, Address])[];
  /** What the layout reads from the script. A change renews the layout. */
  getScriptKey?(context: SceneContext<W>): string | boolean;
  /** Processes that have left the run, but keep their place for a while. A change renews the layout. */
  listDeparted?(context: SceneContext<W>): readonly Address[];
  /** Links that carry authority, such as a lease. They are drawn strong, in its hue. */
  getStrongLinks?(context: SceneContext<W>): readonly StrongLink[];
  /**
   * The legend's entries for the messages of the present phase, because a single message is gone before its name can be
   * read. Shapes name their own marks, with `Painter.explain`.
   */
  getLegend?(context: SceneContext<W>): readonly LegendEntry[];
  /** They are withheld while a bet is open. Message loss and delay need no code. */
  getNotices?(context: SceneContext<W>): readonly Notice[];
  /** Adds its history to a job in flight. */
  decorateJob?(job: JobAppearance, context: SceneContext<W>): JobAppearance;
  /** Pairs of a watching process and the process whose departure it awaits. */
  watches?(context: SceneContext<W>): readonly (readonly [Address, Address])[];
  getMessageAppearance(
    message: MessageOf<W>,
    from: Address,
    view: WorldView<W>,
    audience?: Audience,
  ): MessageAppearance | undefined;
  /** What is wrong with a ring as a whole, in short lines: "2 of 5 up", "no quorum". */
  getRingWarning?(context: SceneContext<W>): readonly string[] | undefined;
  /** Whether the jobs come from a real queue, and so have no photos. */
  hasPlainJobs?(view: WorldView<W>): boolean;
  /** A short summary of a message. Defaults to its kind. */
  read?(message: MessageOf<W>, parameters: W['params']): string;
  /** A node's name and state. */
  describeNode(address: Address, context: SceneContext<W>): NodeDescription;
  /** Faults that only the world knows, such as a hanging disk. Crashes, pauses, slowness and clocks need no code. */
  getFaults?(address: Address, context: Pick<SceneContext<W>, 'view' | 'ruleName'>): readonly FaultAppearance[];
  /** When something that is drawn as current expires without an event, such as a lease. */
  getExpiryMicros?(context: SceneContext<W>): Micros | undefined;
  /** The label that says what a partition side can do. */
  describeSide?(members: readonly Address[], context: SceneContext<W>): SideLabel;
  /** Jobs that are currently falling. The footer's shape must already reserve slots for their cards. */
  falls?(context: SceneContext<W>): readonly Fall[];
  /** The hops that one of the followed job's entries proves. Copies of a job overlap, so the entries' order is no route. */
  getHops?(entry: TraceEntry<W>, jobEntries: readonly TraceEntry<W>[]): readonly Hop[];
  /** The picture can be read at half the stage's width, so a comparison opens with both sides, above a chart. */
  readonly fitsHalfStage?: true;
  /** How long a lost message stays visible. */
  readonly lostMessageVisibleMicros: Micros;
};

/** A link that a job has travelled along. */
export type Hop = readonly [from: Address, to: Address];
