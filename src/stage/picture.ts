import type { Address, Micros } from '../kernel/types.ts';
import type { Box, Point, Size } from './parts/box.ts';

/*
 * What the stage shows of a world at one instant, as data: no DOM, no process, no world. Marks change only where an event
 * changed something; they are elements while the run stands, and are painted while it plays. Gauges and travellers move between events,
 * and are always drawn on a canvas.
 */

/** A mark as SVG names it, with attributes as React names them. Colours are CSS values, tokens among them. */
export type Mark = {
  readonly tag: 'path' | 'rect' | 'circle' | 'text' | 'g';
  /** Who it is, among the marks beside it: "job 7". A card or a crown with the same key glides when its `transform` changes. */
  readonly key?: string;
  readonly attributes: { readonly [name: string]: string | number };
  readonly text?: string;
  readonly marks?: readonly Mark[];
};

/** A line that fills or runs down with time: the edge of a busy worker, a lease. It begins where its path does. */
export type Gauge = {
  /** SVG path data, and its length in pixels. */
  readonly d: string;
  readonly lengthPx: number;
  readonly widthPx: number;
  readonly colour: string;
  readonly startMicros: Micros;
  readonly endMicros: Micros;
  readonly shows: 'elapsed' | 'left';
  /** Since when it stands still. */
  readonly frozenMicros?: Micros;
};

/** A job's card that stands in a node, and can be pressed. */
export type CardPlace = { readonly jobId: number; readonly box: Box };

/** What is drawn on the stage. The same object as long as nothing about it changed. */
export type Furniture = {
  readonly key: string;
  /** All of it, words included: what can be pressed. */
  readonly box: Box;
  readonly marks: readonly Mark[];
  readonly gauges: readonly Gauge[];
  readonly cards: readonly CardPlace[];
  /** What has been written down: it can be read later, so that a card may hide it for a while. */
  readonly isRecord: boolean;
};

/** Someone on the stage. */
export type PictureNode = Furniture & {
  readonly address: Address;
  /** The shape itself. */
  readonly body: Box;
  readonly isRound: boolean;
  /** "Server 2", and what it does: "leads, term 2". For those who listen, and for the table. */
  readonly name: string;
  readonly state: string;
  /** Its role and term, as text: when it changes, the node pulses once. Absent where nothing is worth a pulse. */
  readonly role?: string;
  /** What it holds: "job 7". Empty where it holds nothing. */
  readonly holds: string;
  /** The job that it works on: its menu offers to follow it. */
  readonly jobId?: number;
};

/** A job as it is seen everywhere; its hue stays for life. */
export type JobLooks = {
  readonly id: number;
  readonly isPoison?: boolean;
  /** From 2 on, a stacked card. */
  readonly deliveries?: number;
  /** How many times as wide as an ordinary card: a larger job. */
  readonly width?: number;
  /** It is not here yet. */
  readonly isComing?: boolean;
  /** Nobody waits for it any more. */
  readonly isForNobody?: boolean;
  /** Nobody knows what it is about: a coloured card, not a photo. */
  readonly isPlain?: boolean;
  /** While the queue hides it from others: after that, somebody else may get it too. */
  readonly hidden?: Pick<Gauge, 'startMicros' | 'endMicros'> | undefined;
};

/** How a message looks on its way: the card of its job, or a shape. */
export type Face = {
  readonly form: 'card' | 'diamond' | 'ballot' | 'capsule' | 'dot';
  readonly job?: JobLooks;
  /** A number that travels with it: a token, how many entries. */
  readonly label?: string;
  readonly hue?: number;
  /** The answer to what is filled. */
  readonly isHollow?: boolean;
  readonly isRefused?: boolean;
  /** Drawn small, and the first to fade at speed. */
  readonly isCourtesy?: boolean;
};

/** Something on its way, or lost on it. Its place is the share of its time that has passed, on points at equal distances. */
export type Traveller = {
  readonly key: string;
  readonly kind: 'message' | 'lost';
  /** The trace id of a message that can be pressed. */
  readonly messageId?: number;
  readonly jobId?: number;
  readonly face: Face;
  readonly points: readonly Point[];
  readonly startMicros: Micros;
  readonly endMicros: Micros;
  /** Where on its way it breaks, as a share; absent: it arrives. */
  readonly breaksAt?: number;
  /** When what is left of it is no longer shown. */
  readonly goneMicros: Micros;
  /** How far to the right of its way it travels, in pixels, so that both directions have their side. */
  readonly asidePx: number;
  /** Less than 1 where time runs almost too fast to follow it. */
  readonly opacity: number;
  readonly isSelected: boolean;
};

/** A way on which single messages can no longer be followed, because there are too many or time runs too fast. */
export type Flow = {
  readonly key: string;
  readonly d: string;
  /** How many are on their way now, and how long it takes them, on average. */
  readonly count: number;
  readonly latencyMicros: Micros;
  /** Where the rate is written; absent where there is no room. */
  readonly at?: Point;
};

export type Picture = {
  readonly size: Size;
  /** 1 for ordinary text, more for a projector. */
  readonly unit: number;
  readonly axis: 'x' | 'y';
  /** Below everybody: islands, the shore between them, ways, cuts, the way that the selected job has come. */
  readonly ground: readonly Mark[];
  readonly islands: readonly Box[];
  /** What is nobody's: the floor, a picture of what several have written down. */
  readonly furniture: readonly Furniture[];
  readonly nodes: readonly PictureNode[];
  readonly travellers: readonly Traveller[];
  readonly flows: readonly Flow[];
};

/** What a picture depends on beside the run: where it is drawn, what is selected, how fast time runs. */
export type Room = {
  readonly size: Size;
  readonly unit: number;
  /** What floats over the stage: actions above, the caption below. */
  readonly insets: { readonly top: number; readonly bottom: number };
};
