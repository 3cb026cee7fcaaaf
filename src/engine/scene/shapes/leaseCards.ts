import { round1 } from '#common/utils/math.ts';
import { sCurve } from '../edges.ts';
import { type GaugeSpan, getSoftColour, getStrokeColour, type Painter } from '../painter.ts';
import { type Box, getCentre, type Point } from '../parts/box.ts';
import type { Style, Tone } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';
import { drawKey } from './key.ts';
import { declareNamedData } from './nameHandle.ts';
import { getHeadingY, getShardRows } from './shards.ts';

/** A line from a lease to a consumer's left edge. `stale`: its owner doesn't read. `zombie`: a reader that has lost it. */
type LeaseTie = { readonly kind: 'reads' | 'stale' | 'zombie'; readonly hue: number; readonly to: Point };

export type LeaseCardProps = {
  /** Undefined while the lease is free. */
  readonly owner: { readonly name: string; readonly shortName: string; readonly hue: number } | undefined;
  /** "just taken over": alternatives from longest to shortest. */
  readonly state: readonly string[];
  readonly tone: Tone | undefined;
  /** From the last renewal to the expiry. */
  readonly validity: GaugeSpan | undefined;
  readonly ties: readonly LeaseTie[];
};

export type LeaseCardsProps = {
  /** Alternatives from longest to shortest. */
  readonly title: readonly string[];
  readonly leases: readonly LeaseCardProps[];
  /** How far to the left the shards end, in pixels. */
  readonly inletPx: number;
};

/** From this width on, in layout units, a card has a key. */
const MIN_WIDTH_FOR_KEY = 170;
const CORNER = 9;

/** The lease store: one card beside each shard, in its owner's colour. The border runs down until the next renewal. */
export const leaseCards: Shape<LeaseCardsProps> = {
  sizes: [{ name: 'wide', width: [100, 210], height: [100, 360] }],
  draw({ title, leases, inletPx }, { box }, painter) {
    const { unit } = painter;
    if (painter.fault !== undefined) painter.box(box, painter.outline({ fill: 'none', strokeWidth: 1.5 * unit }));
    const titleStyle = { anchor: 'middle', isStrong: true, widthPx: box.width - 16 * unit } as const;
    painter.text({ x: getCentre(box).x, y: getHeadingY(box, unit) }, title, titleStyle);
    declareNamedData(box, box.x + box.width, painter);
    const cards = getShardRows(box, leases.length, unit).map((card, i) => ({ card, lease: leases[i]! }));
    for (const { card, lease } of cards) {
      const { y } = getCentre(card);
      const inlet = `M${round1(card.x - inletPx)} ${round1(y)}H${round1(card.x)}`;
      painter.path(inlet, { fill: 'none', stroke: 'var(--line)', strokeWidth: 2 * unit });
      for (const tie of lease.ties) drawTie({ x: card.x + card.width, y }, tie, painter);
    }
    for (const { card, lease } of cards) drawCard(lease, card, painter);
  },
};

function drawTie(from: Point, { kind, hue, to }: LeaseTie, painter: Painter): void {
  const { unit } = painter;
  const [start, ...rest] = sCurve(from, to, 'x').map(({ x, y }) => `${round1(x)} ${round1(y)}`);
  const colours = { reads: getStrokeColour(hue), stale: 'var(--state-waiting)', zombie: 'var(--state-suspect)' };
  painter.path(`M${start}C${rest.join(' ')}`, {
    fill: 'none',
    stroke: colours[kind],
    strokeWidth: round1(2.4 * unit),
    strokeLinecap: 'round',
    ...(kind !== 'reads' && { strokeDasharray: `${unit} ${5 * unit}` }),
  });
}

function drawCard({ owner, state, tone, validity }: LeaseCardProps, card: Box, painter: Painter): void {
  const { unit } = painter;
  const colour = owner === undefined ? 'var(--line-strong)' : getStrokeColour(owner.hue);
  const style: Style =
    owner === undefined
      ? { fill: 'var(--surface)', strokeDasharray: `${5 * unit} ${4 * unit}` }
      : { fill: getSoftColour(owner.hue) };
  const corner = Math.min(CORNER, card.height / unit / 3);
  painter.box(card, { ...style, stroke: colour, strokeWidth: unit }, corner);
  if (validity !== undefined) {
    const gaugeColour = tone === 'suspect' ? 'var(--state-suspect)' : colour;
    painter.gauge(card, corner * unit, validity, { widthPx: 3 * unit, colour: gaugeColour, shows: 'left' });
  }
  const { y } = getCentre(card);
  const hasKey = card.width >= MIN_WIDTH_FOR_KEY * unit;
  if (hasKey) drawKey({ x: card.x + 20 * unit, y }, colour, painter);
  const x = card.x + (hasKey ? 56 : 7) * unit;
  const right = card.x + card.width - 3 * unit;
  const px = (hasKey ? 17 : 14) * unit;
  const stateStyle = { px: px - 2 * unit, tone, isStrong: tone !== undefined };
  const write = (at: Point) => {
    const label = painter.findFitting(state, right - at.x) ?? '';
    const isLarge = painter.measureText(label, stateStyle.px, true) <= right - at.x;
    painter.text(at, label, { ...stateStyle, px: isLarge ? stateStyle.px : 0 });
  };
  if (owner === undefined) return write({ x, y });
  const rise = 0.62 * painter.fontSize(px);
  if (card.height < 4.2 * rise) {
    painter.text({ x, y }, owner.shortName, { isStrong: true });
    return write({ x: x + painter.measureText(owner.shortName, 0, true) + 3 * unit, y });
  }
  painter.text({ x, y: y - rise }, [owner.name, owner.shortName], { px, isStrong: true, widthPx: right - x });
  write({ x, y: y + rise });
}
