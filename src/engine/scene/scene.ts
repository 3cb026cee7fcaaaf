import type { Address, Micros } from '../simulation/kernel/types.ts';
import type { CardSubject } from '../simulation/scenarios/cardSubject.ts';
import type { Box, Point, Size } from './parts/box.ts';

export type Tone =
  'active' | 'working' | 'suspect' | 'failed' | 'delayed' | 'duplicate' | 'waiting' | 'neutral' | 'soft';

export type Style = { readonly [name: string]: string | number };

/*
 * A scene: one instant of a world as plain drawing data, with no reference to the DOM, processes or the world. Marks
 * change only on events; they are SVG elements while the run is paused, and are painted on a canvas while it plays.
 * Gauges and sprites move between events, and are always painted on a canvas.
 */

/** An SVG element, with React's attribute names. Colours are CSS values and may use design tokens. */
export type Mark = {
  readonly tag: 'path' | 'rect' | 'circle' | 'text' | 'g';
  /**
   * Identifies the mark among its siblings: "job 7". A card or crown that keeps its key animates when its `transform`
   * changes.
   */
  readonly key?: string;
  readonly attributes: { readonly [name: string]: string | number };
  readonly text?: string;
  readonly marks?: readonly Mark[];
};

/** A stroke that fills or drains over time from the start of its path, such as a busy worker's border or a lease. */
export type Gauge = {
  /** SVG path data, and its length in pixels. */
  readonly d: string;
  readonly lengthPx: number;
  readonly widthPx: number;
  readonly colour: string;
  /** Replaces the colour shortly before the end. */
  readonly lateColour?: string;
  readonly startMicros: Micros;
  readonly endMicros: Micros;
  readonly shows: 'elapsed' | 'left';
  /** The time at which the gauge stopped. */
  readonly frozenMicros?: Micros;
};

/** The clickable area of a job's card. For `isHeld`, see `DataArea`. */
export type CardBounds = { readonly jobId: number; readonly box: Box; readonly isHeld?: boolean };

export type DataSubject = Exclude<CardSubject, { kind: 'step' | 'process' }>;

/** A part of a shape that shows data, such as a row or a pile. A click there opens it, whatever the tool. */
export type DataArea = {
  readonly box: Box;
  /** Absent for data that has no card, such as a counter. Its process's card opens instead. */
  readonly subject?: DataSubject | undefined;
  /** What a list calls it, if its subject's id says nothing. */
  readonly label?: string | undefined;
  /** It lies where people aim at the process, like the job in a worker's hands, so a tool may take the click. */
  readonly isHeld?: boolean | undefined;
  /** It is a count in words, which opens even where it lies in its process's handle. */
  readonly isCount?: boolean;
};

export type LegendSymbol =
  | { readonly kind: 'crown'; readonly isHollow?: boolean }
  | { readonly kind: 'key' | 'failure' | 'poison' }
  /** A line around the origin, within 18 × 14 layout units. */
  | { readonly kind: 'path'; readonly d: string; readonly colour: string }
  | { readonly kind: 'ring'; readonly colour: string }
  | { readonly kind: 'box'; readonly height: number; readonly style: Style }
  | { readonly kind: 'message'; readonly appearance: MessageAppearance };

/** A mark and what it means. A rarer mark has a higher `rank`: 0 to 2 for a healthy run, and 5 for a link's fault. */
export type LegendEntry = {
  readonly label: string;
  readonly symbol?: LegendSymbol;
  readonly rank: number;
  /** How to find the mark in a scene, if its symbol doesn't say: by the key of its group, or as a gauge. */
  readonly markKey?: string;
  readonly gaugeColours?: readonly string[];
  /** It names the dots that replace cards in a tight layout. */
  readonly isTightOnly?: boolean;
};

/** A fault that no single shape can show, such as message loss or more load. */
export type Notice = {
  /** Alternatives, from longest to shortest. One may break into two lines at its comma. */
  readonly labels: readonly string[];
  readonly tone: Tone;
  /** The processes that it should stand beside. */
  readonly subjects?: readonly Address[];
};

/** A drawn object. It keeps its identity as long as nothing about it changes. */
export type SceneObject = {
  readonly key: string;
  /** The clickable bounds, including labels. */
  readonly box: Box;
  readonly marks: readonly Mark[];
  readonly gauges: readonly Gauge[];
  readonly cards: readonly CardBounds[];
  readonly dataAreas?: readonly DataArea[];
  /** The parts that stand for the process itself, such as its name, however near its data is. */
  readonly handles?: readonly Box[];
  /** The badges and tags of its faults and its version. They belong to it, even where they lie on a neighbour. */
  readonly badges?: readonly Box[];
  readonly legend?: readonly LegendEntry[];
  /** Where the page may put a click hint, if the middle is taken. */
  readonly hintAt?: Point | undefined;
  /** It shows a stored record that can be read later, so an overlay card may cover it temporarily. */
  readonly isRecord: boolean;
};

/** A process in words, for screen readers. */
export type DescribedProcess = Pick<SceneNode, 'address' | 'name' | 'state' | 'holds'>;

/**
 * Something that keeps a process from working as usual. A `broken` one runs, but fails at its task. A `draining` one has
 * been told to stop, and a `stopped` one has done so in time. A `refusing` one has crashed on a machine that is up.
 */
export type FaultKind =
  'crashed' | 'refusing' | 'stopped' | 'paused' | 'broken' | 'draining' | 'slow' | 'fast' | 'clock';

export type FaultAppearance = {
  readonly kind: FaultKind;
  /** How much slower it is, for its body: "6×". */
  readonly factor?: string;
  /** Its name in plain words: alternatives from longest to shortest. */
  readonly labels: readonly string[];
  /** The time until a draining process is killed. `left` is rounded up: "23 s". */
  readonly countdown?: Pick<Gauge, 'startMicros' | 'endMicros'> & { readonly left: string };
};

/** The version that a process runs, once a deploy has started. */
export type Version = { readonly number: number; readonly isOutdated: boolean };

/** A process in the scene. */
export type SceneNode = SceneObject & {
  readonly address: Address;
  /** The bounds of the shape without its labels. */
  readonly body: Box;
  readonly isRound: boolean;
  /** "Server 2", and its state: "leads, term 2". For screen readers and the table view. */
  readonly name: string;
  readonly state: string;
  /** Its role and term. The node pulses once when this changes; omit it for no pulse. */
  readonly role?: string;
  /** What it holds, such as "job 7", or an empty string. */
  readonly holds: string;
  /** The job it is working on, which its menu offers to open. */
  readonly jobId?: number;
};

/** A job's appearance, the same in every view. Its hue never changes. */
export type JobAppearance = {
  readonly id: number;
  readonly isPoison?: boolean;
  /** Two or more deliveries are drawn as a stacked card. */
  readonly deliveries?: number;
  /** Each failed attempt leaves a cross on the card. */
  readonly failures?: number;
  /** Width as a multiple of a normal card, for larger jobs. */
  readonly width?: number;
  /** The job has not arrived yet. */
  readonly isInTransit?: boolean;
  /** No one is waiting for the result any more. */
  readonly isResultUnwanted?: boolean;
  /** The job has no known subject: draw a coloured card instead of a photo. */
  readonly isPlain?: boolean;
  /** Its number is drawn only while it is followed or mentioned. */
  readonly isUnnumbered?: boolean;
  /** One of a bulk import's many jobs: a grey card without a number. */
  readonly isBulk?: boolean;
  /** It is finished with, and only kept for the record. */
  readonly isFaded?: boolean;
  /** A coloured frame: it is being worked on, or something is about to happen to it. */
  readonly frame?: Tone | undefined;
  /** A tick at its corner: it has been done. It takes the frame's colour. */
  readonly isTicked?: boolean;
  /** The sentence on screen mentions it. */
  readonly isHighlighted?: boolean;
  /** The visibility timeout. After it expires, another worker may receive the job too. */
  readonly hidden?: Pick<Gauge, 'startMicros' | 'endMicros'> | undefined;
};

/** The appearance of an in-flight message: its job's card, or a symbol. */
export type MessageAppearance = {
  readonly form: 'card' | 'diamond' | 'ballot' | 'capsule' | 'dot' | 'envelope' | 'cylinder';
  readonly job?: JobAppearance;
  /** A number shown with the message, such as a token or an entry count. */
  readonly label?: string | undefined;
  readonly hue?: number;
  /** Replies are hollow; requests are filled. */
  readonly isHollow?: boolean;
  readonly isRefused?: boolean;
  /** A minor message: drawn small, and the first to fade at high speed. */
  readonly isMinor?: boolean;
  /** One of very many: its dot is smaller, and has no tail. */
  readonly isSmall?: boolean;
  /** Which route it takes, where an arrangement has several between two nodes. */
  readonly via?: string | undefined;
};

/** An in-flight or lost object. Its position is interpolated by elapsed time along evenly spaced `points`. */
export type Sprite = {
  readonly key: string;
  readonly kind: 'message' | 'lost';
  /** The trace id, if the message is clickable. */
  readonly messageId?: number;
  readonly jobId?: number;
  /** How the sprite is drawn. */
  readonly appearance: MessageAppearance;
  readonly points: readonly Point[];
  readonly startMicros: Micros;
  readonly endMicros: Micros;
  /** The fraction of the path at which it is lost. Absent if it arrives. */
  readonly lostAtFraction?: number;
  /** When it disappears, including any remains. */
  readonly removeAtMicros: Micros;
  /** Offset to the right of the edge in pixels, which separates the two directions. */
  readonly offsetPx: number;
  /** Below 1 when playback is almost too fast to follow it. */
  readonly opacity: number;
  readonly isSelected: boolean;
};

/** Aggregated traffic on an edge, used when messages are too many or too fast to follow individually. */
export type EdgeFlow = {
  readonly key: string;
  readonly d: string;
  /** The number of messages in flight, and their mean latency. */
  readonly count: number;
  readonly latencyMicros: Micros;
  /** The position of the rate label. Absent if there is no space. */
  readonly at?: Point;
};

/** A rounded rectangle that messages pass behind. */
export type Mask = Box & { readonly radius: number };

export type Scene = {
  readonly size: Size;
  /** The scale factor, in pixels per layout unit: 1 for ordinary text, more for a projector. */
  readonly unit: number;
  readonly axis: 'x' | 'y';
  /** The background layer: partition groups, dividers, edges, cuts and the selected job's trail. */
  readonly background: readonly Mark[];
  readonly partitionGroups: readonly Box[];
  /** The fixtures: drawn objects that are not process nodes, such as the floor of lost jobs or the log grid. */
  readonly staticObjects: readonly SceneObject[];
  readonly nodes: readonly SceneNode[];
  /** The processes that have a row in a shared shape instead of a node. */
  readonly listedProcesses: readonly DescribedProcess[];
  /** The notices and the lost messages in words, for screen readers. */
  readonly notices: readonly string[];
  readonly sprites: readonly Sprite[];
  readonly flows: readonly EdgeFlow[];
  /** Where no sprite or flow is drawn: over names, labels and discs. */
  readonly masks: readonly Mask[];
  /** When the scene becomes outdated even without an event, because something in it expires. */
  readonly expiresAtMicros: Micros;
};

/** The area that a scene is laid out in. */
export type Viewport = {
  readonly size: Size;
  readonly unit: number;
  /** Space covered by overlays: actions at the top, the caption at the bottom. */
  readonly insets: { readonly top: number; readonly bottom: number };
  /** The page has its phone layout, in which the lesson's panel takes height from the picture. */
  readonly isPhone?: boolean;
  /** The window is that of an upright phone. */
  readonly isUpright?: boolean;
};
